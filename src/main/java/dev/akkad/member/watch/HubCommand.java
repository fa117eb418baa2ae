package dev.akkad.member.watch;

import dev.akkad.base.heap.ReadPins;

/**
 * A session's command to the {@link WatchHub}. The hub's owner passes each to {@link WatchHub#handle}, which ignores
 * those meant for an earlier hub.
 */
public sealed interface HubCommand {
    /** The hub it is meant for. */
    HubToken hub();

    /** The sender. */
    HubSubscriber session();

    /**
     * Registers a watcher if the hub can supply everything that it has missed. Answered by {@link HubReply.Joined} or
     * {@link HubReply.Behind}.
     *
     * @param ticket identifies this registration; never reused by a session
     * @param nextRevision first main revision wanted; may be in the future
     * @param resumed whether the watcher has been served before; if so, it gets revisions that are still in memory even
     *     if they are compacted, unless it wants previous values
     * @param pin the hub holds it when the watcher is overrun, and releases it when the watcher is registered again
     */
    record Join(
            HubToken hub,
            HubSubscriber session,
            long ticket,
            EventSelection selection,
            long nextRevision,
            boolean resumed,
            ReadPins.Pin pin)
            implements HubCommand {}

    /** Removes a registration. No reply; events sent earlier may still be in flight. */
    record Leave(HubToken hub, HubSubscriber session, long ticket) implements HubCommand {}

    /** Answered by {@link HubReply.RevisionRead}, after every event up to that revision. */
    record ReadRevision(HubToken hub, HubSubscriber session, long correlation) implements HubCommand {}

    /** The session has read all spans up to that revision, and may be told of further events. No reply. */
    record Acknowledge(HubToken hub, HubSubscriber session, long revision) implements HubCommand {}

    /** Holds the session's events back until it asks for anything, or until they fill a batch. No reply. */
    record Hold(HubToken hub, HubSubscriber session) implements HubCommand {}

    /** Removes all registrations of the session. No reply. */
    record Close(HubToken hub, HubSubscriber session) implements HubCommand {}
}
