/**
 * The inputs of a run. Start with {@link dev.akkad.sim.options.Options}, which draws them from the seed.
 *
 * <p>The order of the constants of {@link dev.akkad.sim.options.Fault} and {@link dev.akkad.sim.options.Setting} is
 * part of what a seed means, so add new ones at the end.
 */
@NullMarked
package dev.akkad.sim.options;

import org.jspecify.annotations.NullMarked;
