/**
 * The protocol of a cut-over, apart from any transport: {@code akkadctl follow} and the simulation both run it. Start
 * with {@link dev.akkad.handover.Handover}.
 */
@NullMarked
package dev.akkad.handover;

import org.jspecify.annotations.NullMarked;
