package dev.akkad.member.watch;

import dev.akkad.base.Checks;
import dev.akkad.base.Dispatch;
import dev.akkad.heap.HeapPlan;
import dev.akkad.heap.ReadPins;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.meter.WatchMeters;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.Watchers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the synced watchers and sends new events to their sessions.
 *
 * <p>A plain object owned by the actor that applies entries. The owner calls {@link #publish} for every new main
 * revision, {@link #flush} once per batch, {@link #compacted} at every compaction and {@link #handle} for every {@link
 * HubCommand}. When the machine is replaced (restart, installed snapshot), it creates a new hub and sends {@link
 * HubStarted} to {@link WatchSessions}.
 *
 * <p>A join that has missed many events is queued, with its session's later commands behind it. The owner processes
 * them in bounded steps with {@link #takeTurn}, and applies entries in between.
 *
 * <p>Invariant: a session receives revision R only after every event up to R of its registered watchers.
 */
public final class WatchHub {
    private static final Dispatch<WatchHub, HubCommand, Optional<HubReply>> HANDLE =
            Dispatch.<WatchHub, HubCommand, Optional<HubReply>>over(HubCommand.class)
                    .on(HubCommand.Join.class, WatchHub::onJoin)
                    .on(HubCommand.Leave.class, WatchHub::onLeave)
                    .on(HubCommand.ReadRevision.class, WatchHub::onReadRevision)
                    .on(HubCommand.Hold.class, WatchHub::onHold)
                    .on(HubCommand.Close.class, WatchHub::onClose)
                    .build();

    /**
     * Limit for the previous values sent in one flush, and another for the deletes. Watchers that need more read them
     * from history.
     */
    static final long FORMER_BYTES_MAX = 8L << 20;

    /** A watcher that wants more events of a large revision reads them from history, and leaves the limit to others. */
    private static final int LARGE_EVENTS_MAX = 1024;

    /** A join that has missed at most this many events is processed at once. */
    static final int IMMEDIATE_EVENTS_MAX = 16;

    /** A turn ends after the command that reaches this many scanned events. */
    static final int TURN_EVENTS = 4096;

    /** Held events are sent at this size, which leaves room in the session's {@link Outbox}. */
    static final long HELD_BYTES_MAX = Outbox.BYTES_MAX / 2;

    private static final long EVENT_OVERHEAD_BYTES = Outbox.BYTES_MAX / Outbox.EVENTS_MAX;

    /** A session with at least one registered watcher, and its events since the last flush. */
    private static final class Session {
        final HubSubscriber subscriber;
        final Map<Long, Registration> registrations = new HashMap<>();
        List<WatcherEvents> unflushed = new ArrayList<>();
        boolean isHeld;
        long heldBytes;

        Session(HubSubscriber subscriber) {
            this.subscriber = subscriber;
        }

        /** Returns whether a flush has just become due. */
        boolean add(WatcherEvents events) {
            unflushed.add(events);
            if (!isHeld) {
                return unflushed.size() == 1;
            }
            boolean hadRoom = heldBytes < HELD_BYTES_MAX;
            for (WatchEvent event : events.events()) {
                heldBytes += EVENT_OVERHEAD_BYTES + event.bytes();
            }
            return hadRoom && heldBytes >= HELD_BYTES_MAX;
        }
    }

    private static final class Registration {
        final Session session;
        final long ticket;
        final EventSelection selection;
        final long fromRevision;
        final ReadPins.Pin pin;
        /** Events of the revision being published. */
        List<WatchEvent> matched = List.of();
        /** Whether they are too large to send at once. */
        boolean overrun;

        Registration(Session session, HubCommand.Join join) {
            this.session = session;
            this.ticket = join.ticket();
            this.selection = join.selection();
            this.fromRevision = join.nextRevision();
            this.pin = join.pin();
        }
    }

    private final HubToken token = new HubToken();
    private final Function<Event, @Nullable KeyValue> prevKvs;
    private final Watchers<Registration> watchers = new Watchers<>();
    private final Map<HubSubscriber, Session> sessions = new LinkedHashMap<>();
    private final RecentRevisions recent;
    private final long formerBytesMax;
    private final List<Registration> matched = new ArrayList<>();
    private final List<Registration> overrun = new ArrayList<>();
    private final List<Session> unflushed = new ArrayList<>();
    /** Queued commands by session; sessions are served round-robin. */
    private final Map<HubSubscriber, Queue<HubCommand>> waiting = new LinkedHashMap<>();

    private BiPredicate<KeyRange, Long> isQuietSince = (range, revision) -> false;
    private long currentRevision;
    private long compactRevision;
    /** The size of the previous values looked up since the last {@link #flush}. */
    private long formerBytes;
    /** What the deletes since then take of the heap. Unlike puts, they are not bounded by the size of their entries. */
    private long deletedBytes;

    private long joins;
    private long missedRevisions;

    /**
     * @param currentRevision the store's revision; {@link #publish} continues from it
     * @param compactRevision −1 = never compacted
     * @param prevKvs looks up an event's key at the event's main revision − 1; null if it did not exist or is
     *     compacted. Called on the owner's thread, at most once per event, and only on demand
     */
    public WatchHub(
            long currentRevision, long compactRevision, Function<Event, @Nullable KeyValue> prevKvs, HeapPlan heap) {
        this(
                currentRevision,
                compactRevision,
                prevKvs,
                new RecentRevisions(heap),
                Math.min(FORMER_BYTES_MAX, heap.recentEventBytes()));
    }

    /** @param formerBytesMax limit for the previous values sent in one flush */
    WatchHub(
            long currentRevision,
            long compactRevision,
            Function<Event, @Nullable KeyValue> prevKvs,
            RecentRevisions recent,
            long formerBytesMax) {
        this.recent = recent;
        this.formerBytesMax = formerBytesMax;
        this.currentRevision = currentRevision;
        this.compactRevision = compactRevision;
        this.prevKvs = prevKvs;
    }

    /** @param index whether a range has no change from a revision on, so that its watcher has missed nothing */
    public void askIndex(BiPredicate<KeyRange, Long> index) {
        isQuietSince = index;
    }

    /** The token for {@link HubStarted}. */
    public HubToken token() {
        return token;
    }

    public int watcherCount() {
        return watchers.size();
    }

    /** What this hub retains, and what its joins have cost. Walks the recent revisions. */
    public WatchMeters.HubLoad load() {
        return new WatchMeters.HubLoad(recent.recount(), joins, missedRevisions, recent.walked());
    }

    /** Adds a main revision, its events in sub-revision order. Sessions receive them at the next {@link #flush}. */
    public void publish(long revision, List<Event> events) {
        advanceTo(revision);
        List<SharedEvent> shared = new ArrayList<>(events.size());
        for (Event event : events) {
            shared.add(match(event, Integer.MAX_VALUE));
        }
        deliver();
        recent.add(revision, shared);
    }

    /**
     * The same for a revision that is too large for memory.
     *
     * @param scan visits its events while the visitor returns true
     */
    public void publishLarge(long revision, Consumer<Predicate<Event>> scan) {
        advanceTo(revision);
        scan.accept(event -> {
            match(event, LARGE_EVENTS_MAX);
            return watchers.size() > 0;
        });
        deliver();
        recent.clear();
    }

    private void advanceTo(long revision) {
        if (revision != currentRevision + 1) { // not Checks.check, which would box both numbers on every write
            throw new AssertionError("revision " + revision + " after " + currentRevision);
        }
        currentRevision = revision;
    }

    private SharedEvent match(Event event, int eventsMax) {
        SharedEvent one = new SharedEvent(event, prevKvs);
        long plain = one.bytes();
        long deletedBefore = deletedBytes;
        watchers.match(event.kv().key(), registration -> match(registration, one, eventsMax));
        formerBytes += one.bytes() - plain;
        deletedBytes += deletedBytes == deletedBefore ? 0 : WatchEvent.OBJECT_BYTES + plain;
        unregisterOverrun();
        return one;
    }

    private void deliver() {
        for (Registration registration : matched) {
            if (registration.overrun) {
                continue;
            }
            Session session = registration.session;
            if (session.add(new WatcherEvents(registration.ticket, currentRevision, registration.matched))) {
                unflushed.add(session);
            }
            registration.matched = List.of();
        }
        matched.clear();
    }

    /**
     * Unregisters overrun watchers. One small entry may delete a thousand large values, and a {@code prev_kv} watcher
     * wants them all; it reads them from history instead, at its client's pace. Until the session has heard of
     * all of them, it must not hear of the current revision.
     */
    private void unregisterOverrun() {
        long delivered = currentRevision - 1;
        for (Registration registration : overrun) {
            registration.pin.hold(delivered);
            Session session = registration.session;
            remove(session.subscriber, registration.ticket);
            flush(session, delivered);
            session.subscriber.tell(new HubReply.Overrun(token, delivered, registration.ticket));
        }
        overrun.clear();
    }

    /** Sends each affected session one message with everything published since the last flush, unless it is held. */
    public void flush() {
        for (Session session : unflushed) {
            flush(session, currentRevision);
        }
        unflushed.clear();
        formerBytes = 0;
        deletedBytes = 0;
    }

    private void flush(Session session, long revision) {
        List<WatcherEvents> events = session.unflushed;
        if (!events.isEmpty()) {
            session.unflushed = new ArrayList<>();
            session.heldBytes = 0;
            session.subscriber.tell(new HubReply.EventsPublished(token, revision, events));
        }
    }

    /**
     * History before {@code revision} is compacted. Sends every session the current revision, so that an idle watcher
     * is not behind the compaction when it has to rejoin.
     */
    public void compacted(long revision) {
        compactRevision = Math.max(compactRevision, revision);
        flush();
        for (Session session : sessions.values()) {
            flush(session, currentRevision);
            session.subscriber.tell(new HubReply.RevisionReached(token, currentRevision));
        }
    }

    /**
     * Processes or queues a command, unless it was meant for an earlier hub.
     *
     * @return whether it is the first in the queue; if so, the owner must schedule {@link #takeTurn}
     */
    public boolean handle(HubCommand command) {
        if (command.hub() != token) {
            return false;
        }
        Queue<HubCommand> earlier = waiting.get(command.session());
        if (earlier == null && !isCostly(command)) {
            carryOut(command);
            return false;
        }
        if (earlier != null && command instanceof HubCommand.Close) {
            earlier.clear();
        }
        boolean isFirst = waiting.isEmpty();
        waiting.computeIfAbsent(command.session(), session -> new ArrayDeque<>())
                .add(command);
        recent.stretch(true);
        return isFirst;
    }

    /**
     * Processes some of the queued commands.
     *
     * @return whether another turn must be scheduled
     */
    public boolean takeTurn() {
        long end = recent.scanned() + TURN_EVENTS;
        while (!waiting.isEmpty() && recent.scanned() < end) {
            Queue<HubCommand> commands = waiting.values().iterator().next();
            HubCommand command = commands.remove();
            waiting.remove(command.session());
            if (!commands.isEmpty()) {
                waiting.put(command.session(), commands);
            }
            carryOut(command);
            end -= IMMEDIATE_EVENTS_MAX; // a command that scans nothing is not free either
        }
        recent.stretch(!waiting.isEmpty());
        return !waiting.isEmpty();
    }

    /** Processes all queued commands. */
    public void finishJoins() {
        while (!waiting.isEmpty()) {
            takeTurn();
        }
    }

    private boolean isCostly(HubCommand command) {
        return command instanceof HubCommand.Join join
                && recent.reachBackTo(join.nextRevision())
                && recent.hasMoreThan(IMMEDIATE_EVENTS_MAX, join.nextRevision())
                && mayHaveMissed(join);
    }

    private boolean mayHaveMissed(HubCommand.Join join) {
        return join.nextRevision() <= currentRevision
                && !isQuietSince.test(join.selection().range(), join.nextRevision());
    }

    private void carryOut(HubCommand command) {
        flush();
        Session session = sessions.get(command.session());
        if (session != null) {
            session.isHeld = false;
            flush(session, currentRevision);
        }
        HANDLE.apply(this, command).ifPresent(command.session()::tell);
    }

    private void match(Registration registration, SharedEvent event, int eventsMax) {
        if (currentRevision < registration.fromRevision || !registration.selection.acceptsType(event.event())) {
            return;
        }

        if (registration.matched.isEmpty()) {
            matched.add(registration);
        }
        boolean isDelete = event.event().type() == Event.Type.DELETE;
        if (registration.selection.prevKv() && formerBytes >= formerBytesMax
                || isDelete && deletedBytes >= formerBytesMax
                || registration.matched.size() == eventsMax) {
            overrun.add(registration);
            registration.overrun = true;
            registration.matched = List.of();
            return;
        }
        deletedBytes += isDelete ? Long.BYTES : 0;
        registration.matched =
                RecentRevisions.join(registration.matched, event.asList(registration.selection.prevKv()));
    }

    private Optional<HubReply> onJoin(HubCommand.Join join) {
        boolean missed = mayHaveMissed(join);
        boolean isServable = !missed || !isCompacted(join) && recent.reachBackTo(join.nextRevision());
        joins++;
        missedRevisions += missed && isServable ? currentRevision + 1 - join.nextRevision() : 0;
        List<WatcherEvents> events =
                missed && isServable ? recent.select(join.ticket(), join.selection(), join.nextRevision()) : List.of();
        if (!isServable || events == null) {
            return Optional.of(new HubReply.Behind(token, currentRevision, join.ticket(), compactRevision));
        }
        Session session = sessions.computeIfAbsent(join.session(), Session::new);
        Registration registration = new Registration(session, join);
        join.pin().release();
        Checks.require(
                session.registrations.put(join.ticket(), registration) == null,
                "ticket: %s (expected: not used before)",
                join.ticket());
        watchers.add(join.selection().range(), registration);
        return Optional.of(new HubReply.Joined(token, currentRevision, join.ticket(), events));
    }

    /**
     * Whether a compaction rules out serving this join from memory. A resumed watcher may still get compacted revisions
     * from memory, unless it wants previous values. At the compacted revision itself only the previous values are gone,
     * so a new watcher that wants them is sent to history, even though memory may still hold them.
     */
    private boolean isCompacted(HubCommand.Join join) {
        boolean prevKv = join.selection().prevKv();
        return join.nextRevision() < compactRevision
                ? prevKv || !join.resumed()
                : join.nextRevision() == compactRevision
                        && prevKv
                        && (!join.resumed() || join.pin().isHeld());
    }

    private Optional<HubReply> onLeave(HubCommand.Leave leave) {
        remove(leave.session(), leave.ticket());
        return Optional.empty();
    }

    private void remove(HubSubscriber subscriber, long ticket) {
        Session session = sessions.get(subscriber);
        Registration registration = session == null ? null : session.registrations.remove(ticket);
        if (session != null && registration != null) {
            watchers.remove(registration.selection.range(), registration);
            if (session.registrations.isEmpty()) {
                sessions.remove(subscriber);
            }
        }
    }

    private Optional<HubReply> onReadRevision(HubCommand.ReadRevision read) {
        return Optional.of(new HubReply.RevisionRead(token, currentRevision, read.correlation()));
    }

    private Optional<HubReply> onHold(HubCommand.Hold hold) {
        Session session = sessions.get(hold.session());
        if (session != null) {
            session.isHeld = true;
        }
        return Optional.empty();
    }

    private Optional<HubReply> onClose(HubCommand.Close close) {
        Session session = sessions.remove(close.session());
        if (session != null) {
            session.registrations.values().forEach(r -> watchers.remove(r.selection.range(), r));
        }
        return Optional.empty();
    }
}
