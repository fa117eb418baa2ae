/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.store.journal;

import org.jspecify.annotations.NullMarked;
