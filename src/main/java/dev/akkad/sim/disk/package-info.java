/**
 * Simulated disks: a member's journal, store and received snapshots, which survive its process. Start with
 * {@link dev.akkad.sim.disk.Disk}.
 *
 * <p>A write is atomic: a crash comes before or after it. LevelDB promises that for a synced batch, and
 * {@code PowerLossTest} checks it on real files. The simulated and the real journal and store pass the same contract
 * tests.
 */
@NullMarked
package dev.akkad.sim.disk;

import org.jspecify.annotations.NullMarked;
