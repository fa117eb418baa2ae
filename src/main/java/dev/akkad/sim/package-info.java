/**
 * The deterministic simulation: the member's real actors on one thread, with virtual time and a simulated network and
 * disks, all driven by one seed. Start with {@link dev.akkad.sim.Simulation}; docs/develop/simulation.md is the manual.
 *
 * <pre>
 *   Options (drawn from the seed) ─► Simulation ─► World ─┬─ SimMember ×N   the real actors, on sim.loop, in memory
 *                                                         ├─ Network, ClientNetwork
 *                                                         ├─ SimClient, SimWatcher, LeaseHolder, Compactor
 *                                                         ├─ Nemesis        faults
 *                                                         └─ RaftInvariants, RevisionHistory, Answers ─► Findings
 * </pre>
 *
 * <p>A run has three phases: faults under load, {@code Recovery} (liveness), and {@code Judge} (the history). The
 * simulation only implements a member's ports; it makes no decision for the member.
 *
 * <p>A {@link dev.akkad.sim.Mutant} runs the same simulation on the classes of {@code mutants.jar}.
 *
 * <p>A seed must always give the same run. Draw only from {@code Options.stream}, and never depend on the iteration
 * order of a hash set of actor references: their UIDs come from {@code ThreadLocalRandom}, which depends on the
 * thread's id even when seeded. The names of random streams and the order of {@link dev.akkad.sim.options.Fault} and
 * {@link dev.akkad.sim.options.Setting} are part of what a seed means, so add new constants at the end, within
 * {@code DRAWN_APART}.
 */
@NullMarked
package dev.akkad.sim;

import org.jspecify.annotations.NullMarked;
