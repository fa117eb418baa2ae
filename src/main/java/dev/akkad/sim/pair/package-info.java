/**
 * Runs of two members with a simulated witness: random faults, and a script for each rule that those rarely put to the
 * test. Start with {@link dev.akkad.sim.pair.PairScript}.
 */
@NullMarked
package dev.akkad.sim.pair;

import org.jspecify.annotations.NullMarked;
