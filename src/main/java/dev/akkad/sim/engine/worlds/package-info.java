/**
 * Runs a user's program against a simulated cluster, behind {@code @EtcdWorlds}.
 *
 * <p>{@link WorldRun} is one world, and {@link WorldSweep} the worlds of one test: it repeats some, and explains and
 * shrinks the one that fails. A call goes from a {@link Guest} through an {@link Exchange}, which may lose it, to the
 * services of the client port. {@link Story} keeps what each process was told, beside what was done.
 */
@NullMarked
package dev.akkad.sim.engine.worlds;

import org.jspecify.annotations.NullMarked;
