package dev.akkad.member.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A session with at least one synced watcher, as the {@link WatchHub} knows it: what it was told, and has read. */
final class HubSession {
    static final long NONE = Long.MAX_VALUE;

    final HubSubscriber subscriber;
    final Map<Long, Registration> registrations = new HashMap<>();

    /** See {@link HubCommand.Hold}. */
    boolean isHeld;
    /** {@link RecentRevisions#addedBytes} before its first untold event. */
    long untoldSinceBytes;

    /** Those with untold events, and some that have left since. */
    private List<Registration> changed = new ArrayList<>();

    private long untoldFrom = NONE;
    private long unacknowledgedFrom = NONE;
    private long unacknowledgedTo;
    private long toldRevision;

    HubSession(HubSubscriber subscriber) {
        this.subscriber = subscriber;
    }

    void tell(HubReply reply) {
        toldRevision = reply.revision();
        subscriber.tell(reply);
    }

    /** The revision of the last reply. */
    long toldRevision() {
        return toldRevision;
    }

    /** The first revision that it may still need from memory, or {@link #NONE}. */
    long unreadFrom() {
        return Math.min(untoldFrom, unacknowledgedFrom);
    }

    boolean hasUntold() {
        return untoldFrom != NONE;
    }

    boolean isReading() {
        return unacknowledgedFrom != NONE;
    }

    void onChanged(Registration registration, long revision) {
        changed.add(registration);
        untoldFrom = Math.min(untoldFrom, revision);
    }

    /** Returns the registrations that it is about to be told of. */
    List<Registration> takeChanged() {
        List<Registration> taken = changed;
        taken.removeIf(registration -> registration.untold == null);
        changed = new ArrayList<>();
        untoldFrom = NONE;
        return taken;
    }

    void onTold(Span span) {
        unacknowledgedFrom = Math.min(unacknowledgedFrom, span.firstRevision());
        unacknowledgedTo = Math.max(unacknowledgedTo, span.lastRevision());
    }

    void onAcknowledged(long revision) {
        unacknowledgedFrom = revision >= unacknowledgedTo ? NONE : Math.max(unacknowledgedFrom, revision + 1);
    }
}
