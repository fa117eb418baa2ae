package dev.akkad.member.watch;

import dev.akkad.member.WatchListener.WatchEvent;
import java.util.List;

/**
 * A message from the {@link WatchHub} to a session. Replies are ordered: every event up to revision R for the session's
 * registered watchers is in the reply that carries R or in an earlier one.
 */
public sealed interface HubReply extends SessionCommand {
    /** The sender. */
    HubToken hub();

    /** The revision R: the store's when the reply was sent, or the one before it while a watcher is overrun. */
    long revision();

    /**
     * The watcher is registered.
     *
     * @param missed its events from its next revision up to R
     */
    record Joined(HubToken hub, long revision, long ticket, List<WatcherEvents> missed) implements HubReply {}

    /**
     * The watcher is not registered: history up to R must be read first.
     *
     * @param compactRevision −1 = never compacted
     */
    record Behind(HubToken hub, long revision, long ticket, long compactRevision) implements HubReply {}

    /** The watcher is unregistered, because its events of R + 1 are too large to send at once: it must read history. */
    record Overrun(HubToken hub, long revision, long ticket) implements HubReply {}

    record RevisionRead(HubToken hub, long revision, long correlation) implements HubReply {}

    /** New events, by ascending revision; within one revision, watchers are in the order of the hub's index. */
    record EventsPublished(HubToken hub, long revision, List<WatcherEvents> events) implements HubReply {}

    /** No further events up to R. Sent at a compaction, so that idle watchers do not fall behind it. */
    record RevisionReached(HubToken hub, long revision) implements HubReply {}

    /** All events of one revision that one registered watcher wants, in order of sub-revision. */
    record WatcherEvents(long ticket, long revision, List<WatchEvent> events) {}
}
