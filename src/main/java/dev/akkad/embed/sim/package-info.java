/**
 * Runs a test's own code against a simulated cluster, in many worlds that each replay from a seed. Start with
 * {@link dev.akkad.embed.sim.EtcdWorlds}.
 *
 * <p>The classes whose names begin with {@code Simulated} use gRPC and jetcd from the test's class path, and each world
 * loads them anew.
 */
@NullMarked
package dev.akkad.embed.sim;

import org.jspecify.annotations.NullMarked;
