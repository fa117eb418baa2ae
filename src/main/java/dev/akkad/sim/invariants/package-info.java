/**
 * The safety properties that are checked while a run proceeds. {@link dev.akkad.sim.invariants.RaftInvariants} reads
 * the members' journals, {@link dev.akkad.sim.invariants.RevisionHistory} compares what they apply, and
 * {@link dev.akkad.sim.invariants.Bounds} watches the size of their queues.
 */
@NullMarked
package dev.akkad.sim.invariants;

import org.jspecify.annotations.NullMarked;
