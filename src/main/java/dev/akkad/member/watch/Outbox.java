package dev.akkad.member.watch;

import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.WatchListener.WatchResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one stream that wait for credit, in sending order.
 *
 * <p>Events are bounded: they are accepted only while there is {@link #room}. The response being sent is in {@code
 * parts}, already fragmented. It is sent completely whatever happens to its watcher, so that nothing comes between its
 * fragments.
 *
 * <p>Once {@link #BEHIND_RESPONSES} wait beyond the credit, the stream is behind until it has credit to spare: a
 * watcher's new revisions are appended to its waiting response. Batches cost both sides far less, which lets the client
 * catch up.
 */
final class Outbox {
    static final int EVENTS_MAX = 4096;
    static final long BYTES_MAX = 1L << 20;
    /** As many as etcd queues for a stream before it treats its watchers as slow. */
    static final int BEHIND_RESPONSES = 128;

    /** What a shared event takes in a batch. */
    private static final int REFERENCE_BYTES = 8;

    private sealed interface Entry {}

    private record Answer(WatchResponse response) implements Entry {}

    /** @param watcher null = the whole stream */
    private record Progress(@Nullable Watcher watcher, long revision) implements Entry {}

    /** A response with events, which may grow while it waits. */
    static final class Events implements Entry {
        private final Watcher watcher;
        private final long progressesBefore;
        private long headerRevision;
        /** Shared with other watchers, until it becomes a batch. */
        private List<WatchEvent> events;

        private WatchListener.@Nullable UnreadEvents rest;
        private boolean isBatch;
        private long responseBytes;
        /** The room that is freed when it is sent. */
        private int heldEvents;

        private long heldBytes;

        private Events(Watcher watcher, long progressesBefore, List<WatchEvent> events) {
            this.watcher = watcher;
            this.progressesBefore = progressesBefore;
            this.events = events;
        }

        private void append(List<WatchEvent> more, int count) {
            if (!isBatch) {
                events = new ArrayList<>(events);
                isBatch = true;
            }
            for (int i = 0; i < count; i++) {
                events.add(more.get(i));
            }
        }
    }

    private final int fragmentBytesMax;
    private final int eventsMax;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Deque<WatchResponse> parts = new ArrayDeque<>();
    private long credit;
    private int queuedEvents;
    private int heldEvents;
    private long heldBytes;
    private long progresses;
    private int queuedAnswers;
    private boolean isBehind;
    /** The events queued last. Watchers of one key share the list, so its bytes count once. */
    private List<WatchEvent> latest = List.of();

    private long latestBytes;
    /** The last in the queue. It holds the room of all appended events, so that none is freed while shared. */
    private @Nullable Events last;

    /** @param eventsMax limit of queued events, normally {@link #EVENTS_MAX} */
    Outbox(int fragmentBytesMax, int eventsMax) {
        this.fragmentBytesMax = fragmentBytesMax;
        this.eventsMax = eventsMax;
    }

    void addCredit(int responses) {
        credit = Math.min(credit + Math.max(responses, 0), Long.MAX_VALUE / 2);
    }

    /** Events that wait for the client. */
    int queuedEvents() {
        return queuedEvents;
    }

    void answer(WatchResponse response) {
        entries.add(new Answer(response));
        queuedAnswers++;
    }

    /**
     * Queues a progress response at the tail. It replaces an earlier one only if no events follow that one; otherwise a
     * client that keeps asking before it is answered would never get an answer.
     */
    void progress(@Nullable Watcher watcher, long revision) {
        Iterator<Entry> latest = entries.descendingIterator();
        for (boolean unfollowed = true; unfollowed && latest.hasNext(); ) {
            Entry entry = latest.next();
            unfollowed = !(entry instanceof Events);
            if (entry instanceof Progress progress && progress.watcher() == watcher) {
                latest.remove();
            }
        }
        entries.add(new Progress(watcher, revision));
        progresses++;
    }

    void events(Watcher watcher, long headerRevision, List<WatchEvent> events) {
        boolean isShared = events == latest;
        if (!isShared) {
            latestBytes = ResponseSize.ofEvents(events);
            latest = events;
        }
        isBehind |= entries.size() - Math.max(credit, 0) >= BEHIND_RESPONSES;
        int count = events.size();
        Events entry = watcher.queued;
        if (entry != null && last != null && mayAppend(entry, count)) {
            entry.append(events, count);
            hold(last, isShared ? 0 : count, isShared ? (long) REFERENCE_BYTES * count : latestBytes);
        } else {
            entry = new Events(watcher, progresses, events);
            entries.add(entry);
            watcher.queued = entry;
            last = entry;
            hold(entry, count, isShared ? 0 : latestBytes);
        }
        entry.headerRevision = headerRevision;
        entry.responseBytes += latestBytes;
        queuedEvents += count;
    }

    /** Until it is sent, {@link #wantsMore} is false, so that the watcher's pin stays where it is. */
    void large(Watcher watcher, long headerRevision, HistoryReader.Large large) {
        Events entry = new Events(watcher, progresses, List.of(large.first()));
        entry.rest = new PermittedEvents(watcher, large.rest());
        entry.headerRevision = headerRevision;
        entries.add(entry);
        watcher.queued = null;
        last = entry;
        hold(entry, 1, Math.max(BYTES_MAX / 2 + 1, large.first().bytes()));
        queuedEvents++;
    }

    long heapBytes() {
        return heldBytes + (long) WatchEvent.OBJECT_BYTES * heldEvents;
    }

    /** Never ahead of a progress response: the client would resume from that one, and get the events twice. */
    private boolean mayAppend(Events entry, int count) {
        return isBehind
                && entry.progressesBefore == progresses
                && entry.events.size() + count <= EventFeed.HISTORY_REVISIONS_MAX
                && entry.responseBytes + latestBytes <= EventFeed.HISTORY_BYTES_MAX;
    }

    private void hold(Events holder, int events, long bytes) {
        holder.heldEvents += events;
        holder.heldBytes += bytes;
        heldEvents += events;
        heldBytes += bytes;
    }

    /** How many more events fit. The limit is at least two for each of {@code watchers}, unless the bytes run out. */
    int room(int watchers) {
        return heldBytes < BYTES_MAX ? Math.max(0, eventsMax(watchers) - heldEvents) : 0;
    }

    private int eventsMax(int watchers) {
        return Math.max(eventsMax, 2 * watchers);
    }

    /** Whether to fetch more events: the client is reading and the queue is at most half full. */
    boolean wantsMore(int watchers) {
        return credit > 0 && heldEvents <= eventsMax(watchers) / 2 && heldBytes <= BYTES_MAX / 2;
    }

    int queuedAnswers() {
        return queuedAnswers;
    }

    /** The next response to send, null without credit or responses; call {@link #sent} when it is sent. */
    @Nullable
    WatchResponse next() {
        if (credit <= 0) {
            return null;
        }
        if (parts.isEmpty() && !entries.isEmpty()) {
            open(entries.element());
            entries.remove();
        }
        isBehind &= !parts.isEmpty();
        return parts.peek();
    }

    void sent() {
        credit -= parts.remove().credit(); // may overdraw the credit
    }

    private void open(Entry entry) {
        if (entry instanceof Answer answer) {
            parts.add(answer.response());
            queuedAnswers--;
        } else if (entry instanceof Progress progress) {
            long id = progress.watcher() == null ? Responses.NO_WATCH_ID : progress.watcher().id;
            parts.add(Responses.progress(id, progress.revision()));
        } else if (entry instanceof Events events) {
            WatchResponse whole = Responses.events(events.watcher.id, events.headerRevision, events.events);
            if (events.rest != null) {
                boolean isSplit = events.watcher.fragment
                        && ResponseSize.ofEvents(events.events) + events.rest.bytes() >= fragmentBytesMax;
                parts.add(Responses.large(whole, isSplit, events.rest));
            } else if (events.watcher.fragment) {
                parts.addAll(Fragments.split(whole, fragmentBytesMax));
            } else {
                parts.add(whole);
            }
            events.watcher.hadEvents = true;
            release(events);
        }
    }

    /**
     * Drops the entries of a cancelled watcher, and the progress responses behind its events, which would claim too
     * much. The client asks again.
     *
     * @return whether there were events among them
     */
    boolean drop(Watcher watcher) {
        boolean any = false;
        boolean isAfterBatch = false;
        Events kept = null;
        for (Iterator<Entry> each = entries.iterator(); each.hasNext(); ) {
            Entry entry = each.next();
            if (entry instanceof Events events && events.watcher == watcher) {
                if (kept != null && isAfterBatch) { // the room may be held for that batch
                    hold(kept, events.heldEvents, events.heldBytes);
                }
                release(events);
                each.remove();
                any = true;
            } else if (entry instanceof Events events) {
                kept = events;
                isAfterBatch |= events.isBatch;
            } else if (entry instanceof Progress progress && (any || progress.watcher() == watcher)) {
                each.remove();
            }
        }
        last = kept;
        return any;
    }

    private void release(Events entry) {
        queuedEvents -= entry.events.size();
        heldEvents -= entry.heldEvents;
        heldBytes -= entry.heldBytes;
        if (entry.watcher.queued == entry) {
            entry.watcher.queued = null;
        }
        if (entry == last) {
            last = null;
        }
        if (entry.events == latest || entry.isBatch) {
            latest = List.of(); // or an idle stream would retain its last events
        }
    }
}
