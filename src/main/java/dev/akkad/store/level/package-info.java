/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.store.level;

import org.jspecify.annotations.NullMarked;
