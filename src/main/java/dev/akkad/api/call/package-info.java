/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.api.call;

import org.jspecify.annotations.NullMarked;
