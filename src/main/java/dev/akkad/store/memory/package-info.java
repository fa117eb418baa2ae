/**
 * Disks in memory, for the simulation and for embedded clusters: a member's journal, store and received snapshots,
 * which survive its process. Start with {@link dev.akkad.store.memory.Disk}.
 *
 * <p>A write is atomic: a crash comes before or after it. LevelDB promises that for a synced batch, and
 * {@code PowerLossTest} checks it on real files. These and the real journal and store pass the same contract tests.
 */
@NullMarked
package dev.akkad.store.memory;

import org.jspecify.annotations.NullMarked;
