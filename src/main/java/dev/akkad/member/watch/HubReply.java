package dev.akkad.member.watch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message from the {@link WatchHub} to a session. Replies are ordered: every event up to revision R for the session's
 * registered watchers is in a {@link Span} of the reply that carries R or in an earlier one.
 */
public sealed interface HubReply extends SessionCommand {
    /** The sender. */
    HubToken hub();

    /** The revision R: the store's when the reply was sent, except that {@link Overrun} repeats the last one. */
    long revision();

    /**
     * The watcher is registered.
     *
     * @param missed its events from its next revision up to R; null = none
     */
    record Joined(
            HubToken hub,
            long revision,
            long ticket,
            @Nullable Span missed) implements HubReply {}

    /**
     * The watcher is not registered: history up to R must be read first.
     *
     * @param compactRevision −1 = never compacted
     */
    record Behind(HubToken hub, long revision, long ticket, long compactRevision) implements HubReply {}

    /**
     * The watcher is unregistered and pinned, because the hub cannot keep its events in memory.
     *
     * @param untoldRevision it has been told of all its events below this
     * @param largeRevision the revision that is too large, which it must read from history; 0 = it is too far behind
     */
    record Overrun(HubToken hub, long revision, long ticket, long untoldRevision, long largeRevision)
            implements HubReply {}

    record RevisionRead(HubToken hub, long revision, long correlation) implements HubReply {}

    /** New events, with one entry for each watcher that has any. To be answered by {@link HubCommand.Acknowledge}. */
    record EventsPublished(HubToken hub, long revision, List<WatcherEvents> events) implements HubReply {}

    /** No further events up to R. Sent at a compaction, so that idle watchers do not fall behind it. */
    record RevisionReached(HubToken hub, long revision) implements HubReply {}

    record WatcherEvents(long ticket, Span span) {}
}
