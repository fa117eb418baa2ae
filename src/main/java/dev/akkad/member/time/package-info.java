/** A member's time. {@link dev.akkad.member.time.Clock} is injected, so that a simulation controls it. */
@NullMarked
package dev.akkad.member.time;

import org.jspecify.annotations.NullMarked;
