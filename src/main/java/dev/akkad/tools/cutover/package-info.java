/**
 * The protocol of a cut-over, apart from any transport: {@code akkadctl follow} and the simulation both run it. Start
 * with {@link dev.akkad.tools.cutover.CutOverProtocol}.
 */
@NullMarked
package dev.akkad.tools.cutover;

import org.jspecify.annotations.NullMarked;
