/**
 * Checks a cluster's consistency from what its clients observed, without any knowledge of akkad's internals.
 *
 * <p>Start with {@link History}, where clients record each operation with its call and return time; watchers record
 * their responses in a {@link WatchRecord}. Three checks run afterwards:
 *
 * <ul>
 *   <li>{@link RevisionCheck} compares each answer with the {@link CommittedHistory} at its revision.
 *   <li>{@link LinearizabilityCheck} searches for a valid order without trusting the revisions.
 *   <li>{@link WatchCheck} compares a watcher's events with the commits.
 * </ul>
 *
 * <p>An unanswered operation may or may not have taken effect; the checks allow for both.
 */
@NullMarked
package dev.akkad.sim.check;

import org.jspecify.annotations.NullMarked;
