/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.server.config;

import org.jspecify.annotations.NullMarked;
