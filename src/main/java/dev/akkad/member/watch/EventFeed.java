package dev.akkad.member.watch;

import dev.akkad.base.Checks;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the watchers of one stream and queues their events in the {@link Outbox}: from the hub's memory while that has
 * them, and from history otherwise. {@link #onEventsPublished} decides whether a revision gets its own response, and
 * {@link #catchUp} how a watcher returns to the hub.
 *
 * <p>{@link Watcher#nextRevision} is the first revision that is neither sent nor queued. A synced watcher without
 * events is up to date to {@link HubLink#revision}, because the hub reports a revision only after all events up to it.
 */
final class EventFeed {
    static final int READS_MAX = 4;
    static final int HISTORY_REVISIONS_MAX = 1000;
    static final int HISTORY_BYTES_MAX = 512 * 1024;

    private static final Comparator<Single> SENDING_ORDER =
            Comparator.comparingLong(Single::revision).thenComparingLong(single -> single.watcher().number);

    private record Told(Watcher watcher, Span span) {}

    /** A watcher's events of one revision. */
    private record Single(Watcher watcher, long revision, List<WatchEvent> events) {}

    private final HubLink hub;
    private final Outbox outbox;
    private final SessionPorts ports;

    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final WatchIds ids = new WatchIds(watchers.keySet());
    private final Map<Long, Watcher> byTicket = new HashMap<>();
    private final Map<Long, Watcher> reads = new HashMap<>();
    private final Set<Watcher> lagging = new LinkedHashSet<>();
    /** Tickets that the hub has not answered. */
    private final Set<Long> joins = new HashSet<>();

    private long readIds;
    private boolean hasRevokedWatcher;

    EventFeed(HubLink hub, Outbox outbox, SessionPorts ports) {
        this.hub = hub;
        this.outbox = outbox;
        this.ports = ports;
    }

    /** In order of creation. */
    Collection<Watcher> watchers() {
        return watchers.values();
    }

    @Nullable
    Watcher watcher(long id) {
        return watchers.get(id);
    }

    WatchIds ids() {
        return ids;
    }

    ReadPins.Pin pin() {
        return ports.pin();
    }

    int slowWatchers() {
        return lagging.size() + reads.size() + outbox.watchersWithSpans();
    }

    /** Takes the watcher's id. It gets no events before {@link #join}. */
    void add(Watcher watcher) {
        watchers.put(watcher.id, watcher);
    }

    void remove(Watcher watcher) {
        watcher.gone = true;
        watcher.pin.close();
        watchers.remove(watcher.id);
        lagging.remove(watcher);
        outbox.forgetRewound(watcher);
        leaveHub(watcher);
    }

    /** Whether a watch has lost its permission. Nothing more may then be sent on the stream. */
    boolean hasRevokedWatcher() {
        return hasRevokedWatcher;
    }

    boolean areAllRevoked() {
        return watchers.values().stream().allMatch(this::isRevoked);
    }

    void recheck() {
        watchers.values().forEach(this::isRevoked);
    }

    private boolean isRevoked(Watcher watcher) {
        boolean isRevoked = watcher.mode != Watcher.Mode.CREATING && watcher.permit.refusal() != null;
        hasRevokedWatcher |= isRevoked;
        return isRevoked;
    }

    // The hub.

    void join(Watcher watcher) {
        watcher.ticket = hub.join(watcher);
        watcher.mode = Watcher.Mode.JOINING;
        byTicket.put(watcher.ticket, watcher);
        joins.add(watcher.ticket);
        outbox.forgetRewound(watcher);
    }

    private void leaveHub(Watcher watcher) {
        if (watcher.ticket != 0) {
            hub.leave(watcher.ticket);
            unregister(watcher);
        }
    }

    private void unregister(Watcher watcher) {
        byTicket.remove(watcher.ticket);
        joins.remove(watcher.ticket);
        watcher.ticket = 0;
    }

    void onHubStarted(HubStarted started) {
        if (hub.isCurrent(started.token())) {
            return;
        }
        long reached = hub.revision();
        hub.switchTo(started);
        reads.clear();
        for (Watcher watcher : watchers.values()) {
            unregister(watcher);
            watcher.historyEnd = 0; // the new hub may be behind the old one
            if (watcher.mode == Watcher.Mode.SYNCED) {
                watcher.nextRevision = Math.max(watcher.nextRevision, reached + 1);
            }
            outbox.rewind(watcher);
            if (watcher.mode == Watcher.Mode.SYNCED || watcher.mode == Watcher.Mode.JOINING) {
                join(watcher);
            } else if (watcher.mode != Watcher.Mode.CREATING) {
                lag(watcher);
            }
        }
    }

    void onJoined(HubReply.Joined joined) {
        joins.remove(joined.ticket());
        Watcher watcher = byTicket.get(joined.ticket());
        Span missed = joined.missed();
        if (watcher != null) {
            watcher.mode = Watcher.Mode.SYNCED;
            watcher.resumed = true;
        }
        if (missed != null) {
            hub.onSpans();
            accepted(List.of(new WatcherEvents(joined.ticket(), missed))).forEach(this::queue);
        }
    }

    void onOverrun(HubReply.Overrun overrun) {
        Watcher watcher = byTicket.get(overrun.ticket());
        if (watcher == null) {
            return;
        }
        if (overrun.largeRevision() == 0 && !outbox.hasCredit()) {
            watcher.pin.release(); // a client that reads too slowly delays no compaction
        }
        unregister(watcher);
        watcher.nextRevision = Math.max(watcher.nextRevision, overrun.untoldRevision());
        watcher.historyEnd = overrun.largeRevision() + 1;
        outbox.rewind(watcher);
        lag(watcher);
    }

    void onBehind(HubReply.Behind behind) {
        Watcher watcher = byTicket.get(behind.ticket());
        if (watcher == null) {
            return;
        }
        unregister(watcher);
        if (watcher.nextRevision < behind.compactRevision() && !watcher.pin.isHeld()) {
            compacted(watcher, behind.compactRevision());
        } else {
            watcher.historyEnd = behind.revision() + 1;
            lag(watcher);
        }
    }

    /** A stream that keeps up gets a response for each revision. Any other gets batches, read as its credit allows. */
    void onEventsPublished(HubReply.EventsPublished published) {
        hub.onSpans();
        List<Told> told = accepted(published.events());
        if (ports.wantsBatches()) {
            hub.hold();
        }
        if (ports.wantsBatches() || !queueByRevision(told)) {
            told.forEach(this::queue);
        }
    }

    private List<Told> accepted(List<WatcherEvents> published) {
        List<Told> accepted = new ArrayList<>(published.size());
        for (WatcherEvents events : published) {
            Watcher watcher = byTicket.get(events.ticket());
            boolean isQueued =
                    watcher != null && events.span().lastRevision() < watcher.nextRevision; // before a failure
            if (watcher != null && !isQueued && !isRevoked(watcher)) {
                accepted.add(new Told(watcher, events.span()));
            }
        }
        return accepted;
    }

    /** Returns false, and queues nothing, unless all of it fits. */
    private boolean queueByRevision(List<Told> told) {
        long responses = 0;
        long events = 0;
        for (Told each : told) {
            responses += each.span().revisions();
            events += each.span().events();
        }
        if (!outbox.keepsUpWith(responses) || events > outbox.room(watchers.size()) || !ports.hasMemoryToSpare()) {
            return false;
        }
        SpanReader reader = new SpanReader(true);
        List<Single> singles = new ArrayList<>((int) responses);
        for (Told each : told) {
            Span.Batch batch = reader.read(each.span(), each.watcher().selection);
            if (batch == null || batch.rest() != null) {
                return false;
            }
            split(each.watcher(), batch.events(), singles);
        }
        singles.sort(SENDING_ORDER);
        singles.forEach(single -> outbox.events(single.watcher(), single.revision(), single.events()));
        told.forEach(each -> each.watcher().nextRevision = each.span().lastRevision() + 1);
        return true;
    }

    private static void split(Watcher watcher, List<WatchEvent> events, List<Single> into) {
        int count = events.size();
        for (int from = 0, to = 1; to <= count; to++) {
            long revision = events.get(from).revision();
            if (to == count || events.get(to).revision() != revision) {
                into.add(new Single(
                        watcher, revision, to - from == count ? events : List.copyOf(events.subList(from, to))));
                from = to;
            }
        }
    }

    /** If the outbox is full, the watcher leaves the hub and catches up later. */
    private void queue(Told told) {
        Watcher watcher = told.watcher();
        if (outbox.span(watcher, told.span(), watchers.size())) {
            watcher.nextRevision = told.span().lastRevision() + 1;
        } else {
            watcher.nextRevision = told.span().firstRevision();
            fallBehind(watcher);
        }
    }

    /** Turns the span at the head of the outbox into a response, if there is credit. Returns whether to go on. */
    boolean readDueSpan(SpanReader reader) {
        Outbox.Unread due = outbox.dueSpan();
        if (due == null || isRevoked(due.watcher())) {
            return false;
        }
        Span.Batch batch = reader.read(due.span(), due.watcher().selection);
        if (batch == null) {
            fallBehind(due.watcher());
        } else if (outbox.holdsEvents() || hasMemoryFor(batch.events())) { // those behind it must not keep it waiting
            outbox.read(due, batch);
        } else {
            ports.retryLater();
            return false;
        }
        return true;
    }

    private boolean hasMemoryFor(List<WatchEvent> events) {
        return !ports.isShortOfMemory()
                && (ports.takesLongResponses() || ResponseSize.ofEvents(events) <= WatchMemory.QUEUED_BYTES_MIN);
    }

    private void fallBehind(Watcher watcher) {
        leaveHub(watcher);
        outbox.rewind(watcher);
        lag(watcher);
    }

    // History.

    private void lag(Watcher watcher) {
        watcher.mode = Watcher.Mode.LAGGING;
        lagging.add(watcher);
    }

    /** Lets lagging watchers read history or rejoin while the outbox has room. */
    void catchUp() {
        while (!lagging.isEmpty()
                && outbox.wantsMore(watchers.size())
                && reads.size() < READS_MAX
                && joins.size() < outbox.room(watchers.size())) {
            if (ports.isShortOfMemory() || !ports.takesLongResponses()) {
                ports.retryLater();
                return;
            }
            Watcher watcher = lagging.iterator().next();
            if (watcher.nextRevision < watcher.historyEnd) {
                read(watcher);
            } else {
                join(watcher);
            }
            lagging.remove(watcher);
            hub.flush();
        }
    }

    private void read(Watcher watcher) {
        ports.read(
                ++readIds,
                new HistoryReader.Request(
                        watcher.selection,
                        watcher.nextRevision,
                        watcher.historyEnd,
                        HISTORY_REVISIONS_MAX,
                        HISTORY_BYTES_MAX,
                        watcher.pin));
        watcher.mode = Watcher.Mode.READING;
        reads.put(readIds, watcher);
        outbox.forgetRewound(watcher);
    }

    void onHistoryRead(SessionCommand.HistoryRead command) {
        Watcher watcher = reads.get(command.readId());
        if (watcher != null && !watcher.gone && !isRevoked(watcher)) {
            if (command.result() instanceof HistoryReader.Read read) {
                queueHistory(watcher, read);
            } else if (command.result() instanceof HistoryReader.Large large) {
                queueLarge(watcher, large);
            } else if (command.result() instanceof HistoryReader.Compacted compacted) {
                compacted(watcher, compacted.compactRevision());
            } else {
                ports.retryLater();
                watcher.mode = Watcher.Mode.PARKED;
            }
        }
        reads.remove(command.readId());
    }

    private void queueHistory(Watcher watcher, HistoryReader.Read read) {
        Checks.check(
                read.nextRevision() > watcher.nextRevision && read.nextRevision() <= watcher.historyEnd,
                "%s read to %s (expected: at most %s)",
                watcher,
                read.nextRevision(),
                watcher.historyEnd);
        List<WatchEvent> events = read.events();
        if (!events.isEmpty()) {
            long last = events.get(events.size() - 1).event().revision().main();
            outbox.events(watcher, Math.max(hub.revision(), last), events);
        }
        watcher.nextRevision = read.nextRevision();
        watcher.resumed = true;
        lag(watcher);
    }

    /** A client resumes at the next revision, so it must get all of this one, or learn that it has missed it. */
    private void queueLarge(Watcher watcher, HistoryReader.Large large) {
        long revision = large.first().event().revision().main();
        if (!watcher.fragment
                && ResponseSize.ofEvents(List.of(large.first())) + large.rest().bytes() > Integer.MAX_VALUE) {
            compacted(watcher, revision + 1);
            return;
        }
        outbox.large(watcher, Math.max(hub.revision(), revision), large);
        watcher.nextRevision = revision + 1;
        watcher.resumed = true;
        lag(watcher);
    }

    /** Repeats the reads that found the store unavailable, and fetches held events. */
    void retry() {
        hub.release();
        for (Watcher watcher : watchers.values()) {
            if (watcher.mode == Watcher.Mode.PARKED) {
                lag(watcher);
            }
        }
    }

    private void compacted(Watcher watcher, long compactRevision) {
        remove(watcher);
        ids.keepCompacted(watcher.id);
        outbox.answer(Responses.compacted(watcher.id, compactRevision));
    }
}
