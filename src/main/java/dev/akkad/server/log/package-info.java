/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.server.log;

import org.jspecify.annotations.NullMarked;
