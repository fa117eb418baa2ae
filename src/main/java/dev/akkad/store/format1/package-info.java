/**
 * The data directories of old releases, whose store is one LevelDB. {@link dev.akkad.store.format1.FormatUpgrade}
 * converts such a directory when a member starts. {@link dev.akkad.store.format1.Format1View} reads its store without
 * changing it.
 *
 * <p>Nothing writes this format any more. Its journal reads as a single segment, so {@code store.journal} handles that
 * part.
 */
@NullMarked
package dev.akkad.store.format1;

import org.jspecify.annotations.NullMarked;
