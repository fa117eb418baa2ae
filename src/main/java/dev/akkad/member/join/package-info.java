/**
 * How a process with {@code --autopilot} and without usable data becomes a member. {@code Joiner} is its side, and
 * {@code JoinRules} the leader's. Both are pure; the simulation runs them as the server does.
 *
 * <p>An id is never used by two disks, because the second would not know the votes of the first.
 */
@NullMarked
package dev.akkad.member.join;

import org.jspecify.annotations.NullMarked;
