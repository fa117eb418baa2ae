package dev.akkad.member.watch;

import dev.akkad.member.watch.HubReply.WatcherEvents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the hub's sessions where their new events are. A session is told again only after it has read the earlier
 * ones, so its mailbox does not grow, and the further it is behind, the less it costs the hub.
 */
final class HubSessions {
    /** Held events are told when the recent revisions have grown by this. */
    static final long HELD_BYTES_MAX = 512 << 10;

    private static final int OVERRUN_PART = 32;

    private final HubToken token;
    private final RecentRevisions recent;
    private final WatcherGroups groups;
    private final Map<HubSubscriber, HubSession> sessions = new LinkedHashMap<>();
    /** Those that still need events from memory. */
    private final Set<HubSession> unread = new LinkedHashSet<>();
    /** Those to tell at the next flush. */
    private final List<HubSession> due = new ArrayList<>();
    /** Those whose untold events are held, longest first. */
    private final Set<HubSession> held = new LinkedHashSet<>();

    /** No session needs an earlier revision. */
    private long unreadFrom = HubSession.NONE;

    HubSessions(HubToken token, RecentRevisions recent, WatcherGroups groups) {
        this.token = token;
        this.recent = recent;
        this.groups = groups;
    }

    @Nullable
    HubSession find(HubSubscriber subscriber) {
        return sessions.get(subscriber);
    }

    HubSession of(HubSubscriber subscriber) {
        return sessions.computeIfAbsent(subscriber, HubSession::new);
    }

    boolean hasUnread() {
        return !unread.isEmpty();
    }

    void remove(Registration registration) {
        HubSession session = registration.session;
        session.registrations.remove(registration.ticket);
        groups.remove(registration);
        if (session.registrations.isEmpty()) {
            sessions.remove(session.subscriber);
            forgetUnread(session);
        }
    }

    /** An idle watcher has an event of that revision, which is about to be added. */
    void onChanged(Registration registration, long revision) {
        HubSession session = registration.session;
        if (!session.hasUntold()) {
            session.untoldSinceBytes = recent.addedBytes();
            needs(session, revision);
            if (session.isHeld) {
                held.add(session);
            } else if (!session.isReading()) {
                due.add(session);
            }
        }
        session.onChanged(registration, revision);
    }

    /** A watcher that joins is about to be told what it has missed. */
    void onMissed(HubSession session, Span missed) {
        session.onTold(missed);
        needs(session, missed.firstRevision());
    }

    private void needs(HubSession session, long revision) {
        unread.add(session);
        unreadFrom = Math.min(unreadFrom, revision);
    }

    void hold(HubSession session) {
        session.isHeld = true;
        if (session.hasUntold()) {
            held.add(session);
        }
    }

    void onAcknowledged(HubSession session, long readRevision, long currentRevision) {
        session.onAcknowledged(readRevision);
        if (!session.isReading() && (!session.isHeld || isFull(session))) {
            tellUntold(session, currentRevision);
        }
        if (session.unreadFrom() == HubSession.NONE) {
            unread.remove(session);
        }
    }

    /** Tells those that have read all earlier events, unless theirs are held. */
    void flush(long revision) {
        for (HubSession session : due) {
            tellUntold(session, revision);
        }
        due.clear();
        while (!held.isEmpty() && isFull(held.iterator().next())) {
            HubSession session = held.iterator().next();
            held.remove(session);
            if (!session.isReading()) {
                tellUntold(session, revision);
            }
        }
    }

    private boolean isFull(HubSession session) {
        return recent.addedBytes() - session.untoldSinceBytes >= Math.min(HELD_BYTES_MAX, recent.roomBytes() / 2);
    }

    /**
     * Whatever it is doing, because a reply with this revision follows. Watchers that were marked together share one
     * span, so that the session reads it once.
     */
    @SuppressWarnings("ReferenceEquality") // the marks of two groups may be equal
    void tellUntold(HubSession session, long revision) {
        if (!session.hasUntold()) {
            return;
        }
        held.remove(session);
        List<Registration> changed = session.takeChanged();
        List<WatcherEvents> told = new ArrayList<>(changed.size());
        WatcherGroup.Mark spanned = null;
        Span span = null;
        for (Registration registration : changed) {
            if (span == null || registration.untold != spanned) {
                groups.resume(registration.group, recent.end(), revision);
                spanned = Objects.requireNonNull(registration.untold);
                span = registration.group.since(spanned, recent);
                session.onTold(span);
            }
            registration.group.makeIdle(registration);
            told.add(new WatcherEvents(registration.ticket, span));
        }
        if (!told.isEmpty()) {
            session.tell(new HubReply.EventsPublished(token, revision, told));
        } else if (!session.isReading()) {
            unread.remove(session);
        }
    }

    void tellReached(long revision) {
        for (HubSession session : sessions.values()) {
            tellUntold(session, revision);
            session.tell(new HubReply.RevisionReached(token, revision));
        }
    }

    /** Unregisters the watchers that may not have read events which are no longer in memory. */
    void overrunDropped(long revision) {
        if (recent.droppedRevision() < unreadFrom) {
            return;
        }
        // Those that are nearly as far behind go too, or each of the next puts would walk all sessions again.
        long lastOverrun =
                recent.droppedRevision() + (recent.newestRevision() - recent.droppedRevision()) / OVERRUN_PART;
        unreadFrom = HubSession.NONE;
        for (HubSession session : List.copyOf(unread)) {
            long from = session.unreadFrom();
            if (from > lastOverrun) {
                unreadFrom = Math.min(unreadFrom, from);
                continue;
            }
            for (Registration each : List.copyOf(session.registrations.values())) {
                if (each.group.lastRevision() >= from || each.untold != null) {
                    overrun(each, revision, false);
                }
            }
            forgetUnread(session);
        }
    }

    private void forgetUnread(HubSession session) {
        session.takeChanged();
        session.onAcknowledged(HubSession.NONE);
        unread.remove(session);
        held.remove(session);
    }

    /**
     * Unregisters a watcher and pins what it has not read. Its session does not hear of the current revision by this,
     * because other watchers may have untold events.
     *
     * @param isLarge whether the reason is the size of that revision
     */
    void overrun(Registration registration, long revision, boolean isLarge) {
        HubSession session = registration.session;
        WatcherGroup.Mark untold = registration.untold;
        registration.pin.hold(Math.min(session.unreadFrom(), revision) - 1);
        remove(registration);
        session.tell(new HubReply.Overrun(
                token,
                session.toldRevision(),
                registration.ticket,
                untold == null ? revision : untold.revision(),
                isLarge ? revision : 0));
    }
}
