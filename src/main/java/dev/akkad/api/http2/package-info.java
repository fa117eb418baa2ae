/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.api.http2;

import org.jspecify.annotations.NullMarked;
