/**
 * Handles actor failures. Start with {@link dev.akkad.member.runtime.supervision.Supervision}, through which actors are
 * spawned; {@code RestartPolicy} decides what follows a failure, and
 * {@link dev.akkad.member.runtime.supervision.Supervisor} carries it out.
 * {@link dev.akkad.member.runtime.supervision.ActorKiller} injects failures.
 *
 * <ul>
 *   <li>An exception restarts the actor, with growing pauses. Messages that arrive meanwhile are kept.
 *   <li>A permanent actor that fails too often ends the member. One that serves a single client or task only stops.
 *   <li>An {@link java.lang.Error} in any actor ends the member at once: state that may be wrong is never served.
 *   <li>The guardian is never restarted; any failure of it ends the member.
 * </ul>
 */
@NullMarked
package dev.akkad.member.runtime.supervision;

import org.jspecify.annotations.NullMarked;
