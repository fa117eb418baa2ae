/**
 * Fixed sequences of events that random faults rarely produce. Start with {@link dev.akkad.sim.script.Stage}, the steps
 * that they are written in. The enum {@code Script} lists them.
 */
@NullMarked
package dev.akkad.sim.script;

import org.jspecify.annotations.NullMarked;
