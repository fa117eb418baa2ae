package dev.akkad.member.watch;

import dev.akkad.base.Checks;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.member.health.meter.WatchMeters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the synced watchers, keeps new events in {@link RecentRevisions}, and tells the sessions where theirs are.
 *
 * <p>A plain object owned by the actor that applies entries. The owner calls {@link #publish} for every new main
 * revision, {@link #flush} once per batch, {@link #compacted} at every compaction and {@link #handle} for every {@link
 * HubCommand}. When the machine is replaced (restart, installed snapshot), it creates a new hub and sends {@link
 * HubStarted} to {@link WatchSessions}.
 *
 * <p>A join that needs many previous values is queued, with its session's later commands behind it. The owner processes
 * them in bounded steps with {@link #takeTurn}, and applies entries in between.
 *
 * <p>Invariant: a session receives revision R only after the spans of all events up to R of its registered watchers.
 */
public final class WatchHub {
    /** A watcher that wants more events of a large revision reads them from history, and leaves the room to others. */
    private static final int LARGE_EVENTS_MAX = 1024;

    /** A join that has missed at most this many events is processed at once. */
    static final int IMMEDIATE_EVENTS_MAX = 16;

    /** A turn ends after the command that reaches this many scanned events. */
    static final int TURN_EVENTS = 4096;

    /** A group is suspended when it has had no idle member for this part of the recent revisions, normally 256. */
    private static final int SUSPENDING_PART = 16;

    /** One that needs previous values cannot be suspended. Its members are overrun instead, and later. */
    private static final int OVERRUNNING_PART = 4;

    private final HubToken token = new HubToken();
    private final Function<Event, @Nullable KeyValue> prevKvs;
    private final WatcherGroups groups = new WatcherGroups();
    private final RecentRevisions recent;
    private final HubSessions sessions;
    private final long formerBytesMax;
    private final Consumer<Registration> onChanged = this::onChanged;
    /** The groups that want the event which is being published. */
    private final List<WatcherGroup> matched = new ArrayList<>();

    private final Consumer<WatcherGroup> onMatched = matched::add;
    /** Queued commands by session; sessions are served round-robin. */
    private final Map<HubSubscriber, Queue<HubCommand>> waiting = new LinkedHashMap<>();

    private BiPredicate<KeyRange, Long> isQuietSince = (range, revision) -> false;
    private LongConsumer unreadBytes = bytes -> {};
    private long currentRevision;
    private long compactRevision;
    /** The size of the previous values looked up since the last {@link #flush}. */
    private long formerBytes;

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
        this(currentRevision, compactRevision, prevKvs, new RecentRevisions(heap), Long.MAX_VALUE);
    }

    /** @param formerBytesMax limit for the previous values loaded in one flush, within half of the room */
    WatchHub(
            long currentRevision,
            long compactRevision,
            Function<Event, @Nullable KeyValue> prevKvs,
            RecentRevisions recent,
            long formerBytesMax) {
        this.recent = recent;
        this.formerBytesMax = Math.min(formerBytesMax, recent.roomBytes() / 2);
        this.currentRevision = currentRevision;
        this.compactRevision = compactRevision;
        this.prevKvs = prevKvs;
        this.sessions = new HubSessions(token, recent, groups);
        recent.lacks(currentRevision);
    }

    /** @param index whether a range has no change from a revision on, so that its watcher has missed nothing */
    public void askIndex(BiPredicate<KeyRange, Long> index) {
        isQuietSince = index;
    }

    /** @param gauge is set to the heap of the recent revisions while sessions have yet to read any, and else to 0 */
    public void countIn(LongConsumer gauge) {
        unreadBytes = gauge;
        count();
    }

    private void count() {
        unreadBytes.accept(sessions.hasUnread() ? recent.heapBytes() : 0);
    }

    /** The token for {@link HubStarted}. */
    public HubToken token() {
        return token;
    }

    public int watcherCount() {
        return groups.watchers();
    }

    /** What this hub retains, and what its joins have cost. Walks the recent revisions. */
    public WatchMeters.HubLoad load() {
        return new WatchMeters.HubLoad(recent.recount(), joins, missedRevisions, recent.walked());
    }

    /** Adds a main revision, its events in sub-revision order. Sessions receive them at the next {@link #flush}. */
    public void publish(long revision, List<Event> events) {
        advanceTo(revision);
        for (Event event : events) {
            SharedEvent shared = new SharedEvent(recent.end(), event);
            match(shared, Integer.MAX_VALUE);
            recent.add(shared);
        }
        sessions.overrunDropped(revision);
    }

    /**
     * The same for a revision that is too large for memory. Only the events of watchers that want few are kept.
     *
     * @param scan visits its events while the visitor returns true
     */
    public void publishLarge(long revision, Consumer<Predicate<Event>> scan) {
        groups.resumeAll(recent.end(), currentRevision);
        advanceTo(revision);
        recent.lacks(revision);
        long fullAt = recent.addedBytes() + recent.roomBytes() / 2;
        scan.accept(event -> {
            SharedEvent shared = new SharedEvent(recent.end(), event);
            if (match(shared, recent.addedBytes() < fullAt ? LARGE_EVENTS_MAX : 0)) {
                recent.add(shared);
            }
            return groups.watchers() > 0;
        });
        sessions.overrunDropped(revision);
    }

    private void advanceTo(long revision) {
        if (revision != currentRevision + 1) { // not Checks.check, which would box both numbers on every write
            throw new AssertionError("revision " + revision + " after " + currentRevision);
        }
        currentRevision = revision;
        recent.stretch(sessions.hasUnread() || !waiting.isEmpty());
    }

    /**
     * Returns whether any watcher gets the event from memory. One small entry may delete a thousand large values, and a
     * {@code prev_kv} watcher wants them all; it reads them from history instead, at its client's pace.
     *
     * @param eventsMax for each group in this revision
     */
    private boolean match(SharedEvent shared, int eventsMax) {
        boolean isWanted = false;
        groups.match(shared.event.kv().key(), onMatched);
        boolean loadsPrevKvs = formerBytes < formerBytesMax;
        for (int i = 0; i < matched.size(); i++) {
            WatcherGroup group = matched.get(i);
            boolean prevKv = group.selection.prevKv();
            if (!group.selection.acceptsType(shared.event)) {
                continue;
            }
            if (group.eventsOf(currentRevision) >= eventsMax || prevKv && !loadsPrevKvs) {
                overrun(group, true);
            } else if (prevKv && isUnheeded(group, OVERRUNNING_PART)) {
                overrun(group, false);
            } else {
                formerBytes += prevKv ? shared.loadPrevKv(prevKvs) : 0;
                group.onEvent(shared, onChanged);
                isWanted = true;
                if (!prevKv && isUnheeded(group, SUSPENDING_PART) && recent.reachBackTo(currentRevision)) {
                    groups.suspend(group);
                }
            }
        }
        matched.clear();
        return isWanted;
    }

    private boolean isUnheeded(WatcherGroup group, int part) {
        return group.unheededRevisions() > recent.revisionsMax() / part;
    }

    private void onChanged(Registration registration) {
        sessions.onChanged(registration, currentRevision);
    }

    private void overrun(WatcherGroup group, boolean isLarge) {
        List.copyOf(group.members()).forEach(member -> sessions.overrun(member, currentRevision, isLarge));
    }

    /** Tells each session that is not behind of everything published since the last flush, in one message. */
    public void flush() {
        sessions.flush(currentRevision);
        formerBytes = 0;
        count();
    }

    /**
     * History before {@code revision} is compacted. Sends every session the current revision, so that an idle watcher
     * is not behind the compaction when it has to rejoin.
     */
    public void compacted(long revision) {
        compactRevision = Math.max(compactRevision, revision);
        flush();
        sessions.tellReached(currentRevision);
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
        if (command instanceof HubCommand.Acknowledge || earlier == null && !isCostly(command)) {
            carryOut(command);
            return false;
        }
        if (earlier != null && command instanceof HubCommand.Close) {
            earlier.clear();
        }
        boolean isFirst = waiting.isEmpty();
        waiting.computeIfAbsent(command.session(), session -> new ArrayDeque<>())
                .add(command);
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
                && lacksPrevKvs(join)
                && recent.reachBackTo(join.nextRevision())
                && recent.end() - recent.positionOf(join.nextRevision()) > IMMEDIATE_EVENTS_MAX
                && mayHaveMissed(join);
    }

    private boolean lacksPrevKvs(HubCommand.Join join) {
        return join.selection().prevKv() && !groups.isLoaded(join.selection(), join.nextRevision());
    }

    private boolean mayHaveMissed(HubCommand.Join join) {
        return join.nextRevision() <= currentRevision
                && !isQuietSince.test(join.selection().range(), join.nextRevision());
    }

    private void carryOut(HubCommand command) {
        flush();
        HubSession session = sessions.find(command.session());
        if (session != null && (command instanceof HubCommand.Join || command instanceof HubCommand.ReadRevision)) {
            session.isHeld = false;
            sessions.tellUntold(session, currentRevision);
        }
        switch (command) {
            case HubCommand.Join join -> tell(join.session(), onJoin(join));
            case HubCommand.Leave leave -> onLeave(leave);
            case HubCommand.ReadRevision read ->
                tell(read.session(), new HubReply.RevisionRead(token, currentRevision, read.correlation()));
            case HubCommand.Acknowledge acknowledge -> onAcknowledge(acknowledge);
            case HubCommand.Hold hold -> onHold(hold);
            case HubCommand.Close close -> onClose(close);
        }
        sessions.overrunDropped(currentRevision);
        count();
    }

    private void tell(HubSubscriber subscriber, HubReply reply) {
        HubSession session = sessions.find(subscriber);
        if (session == null) {
            subscriber.tell(reply);
        } else {
            session.tell(reply);
        }
    }

    private HubReply onJoin(HubCommand.Join join) {
        joins++;
        boolean hasMissed = mayHaveMissed(join);
        if (hasMissed && !loadMissed(join)) {
            return new HubReply.Behind(token, currentRevision, join.ticket(), compactRevision);
        }
        HubSession session = sessions.of(join.session());
        Checks.require(
                !session.registrations.containsKey(join.ticket()),
                "ticket: %s (expected: not used before)",
                join.ticket());
        WatcherGroup group = groups.of(join.selection(), currentRevision + 1);
        group.loadedFrom = Math.min(group.loadedFrom, join.nextRevision());
        groups.resume(group, recent.end(), currentRevision);
        Registration registration = new Registration(session, group, join);
        session.registrations.put(join.ticket(), registration);
        groups.add(registration);
        join.pin().release();
        Span missed = hasMissed ? recent.since(join.nextRevision()) : null;
        if (missed != null) {
            sessions.onMissed(session, missed);
        }
        return new HubReply.Joined(token, currentRevision, join.ticket(), missed);
    }

    /** Returns whether all that the watcher has missed is in memory now. */
    private boolean loadMissed(HubCommand.Join join) {
        if (isCompacted(join) || !recent.reachBackTo(join.nextRevision())) {
            return false;
        }
        if (lacksPrevKvs(join)) {
            missedRevisions += currentRevision + 1 - join.nextRevision();
            recent.loadPrevKvs(join.selection(), join.nextRevision(), prevKvs);
        }
        return recent.reachBackTo(join.nextRevision());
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

    private void onLeave(HubCommand.Leave leave) {
        HubSession session = sessions.find(leave.session());
        Registration registration = session == null ? null : session.registrations.get(leave.ticket());
        if (registration != null) {
            sessions.remove(registration);
        }
    }

    private void onAcknowledge(HubCommand.Acknowledge acknowledge) {
        HubSession session = sessions.find(acknowledge.session());
        if (session != null) {
            sessions.onAcknowledged(session, acknowledge.revision(), currentRevision);
        }
    }

    private void onHold(HubCommand.Hold hold) {
        HubSession session = sessions.find(hold.session());
        if (session != null) {
            sessions.hold(session);
        }
    }

    private void onClose(HubCommand.Close close) {
        HubSession session = sessions.find(close.session());
        if (session != null) {
            List.copyOf(session.registrations.values()).forEach(sessions::remove);
        }
    }
}
