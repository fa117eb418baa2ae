/**
 * One simulated cluster with everything that acts on it. Start with {@link dev.akkad.sim.world.World}, which owns the
 * parts and through which they find each other.
 *
 * <p>{@code SimMember} hosts the real actors. {@code SimClient}, {@code SimWatcher} and {@code LeaseHolder} load them,
 * {@code Operator} and {@code Recruiter} maintain them, and {@code Nemesis} injects the faults.
 */
@NullMarked
package dev.akkad.sim.world;

import org.jspecify.annotations.NullMarked;
