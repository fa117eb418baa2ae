/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.api.http;

import org.jspecify.annotations.NullMarked;
