/**
 * What a running member does that an operator would otherwise do. Read {@code Autopilot} first.
 *
 * <p>Every step is an ordinary request, which needs a majority, and follows from the replicated members and alarms.
 * So there is nothing to recover after a crash. No step deletes a key.
 */
@NullMarked
package dev.akkad.member.membership.autopilot;

import org.jspecify.annotations.NullMarked;
