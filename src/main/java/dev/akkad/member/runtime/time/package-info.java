/** A member's time. {@link dev.akkad.member.runtime.time.Clock} is injected, so that a simulation controls it. */
@NullMarked
package dev.akkad.member.runtime.time;

import org.jspecify.annotations.NullMarked;
