/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.api.metrics;

import org.jspecify.annotations.NullMarked;
