/**
 * Runs in which an operator makes several histories under the same ids. The checks of a {@code World} assume one, so
 * these runs bring their own hosts. Start with {@link dev.akkad.sim.lineage.OperatorActs}.
 */
@NullMarked
package dev.akkad.sim.lineage;

import org.jspecify.annotations.NullMarked;
