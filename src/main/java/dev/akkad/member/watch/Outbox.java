package dev.akkad.member.watch;

import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.WatchListener.WatchResponse;
import java.util.ArrayDeque;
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
 */
final class Outbox {
    static final int EVENTS_MAX = 4096;
    static final long BYTES_MAX = 1L << 20;

    private sealed interface Entry {}

    private record Answer(WatchResponse response) implements Entry {}

    /** @param watcher null = the whole stream */
    private record Progress(@Nullable Watcher watcher, long revision) implements Entry {}

    private record Events(Watcher watcher, long headerRevision, List<WatchEvent> events, long bytes) implements Entry {}

    private final int fragmentBytesMax;
    private final int eventsMax;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Deque<WatchResponse> parts = new ArrayDeque<>();
    private long credit;
    private int queuedEvents;
    private long queuedBytes;
    private int queuedAnswers;
    /** The events of the newest queued response. Watchers of one key share the list, so its bytes count once. */
    private List<WatchEvent> latest = List.of();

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
    }

    void events(Watcher watcher, long headerRevision, List<WatchEvent> events) {
        long bytes = events == latest ? 0 : ResponseSize.ofEvents(events);
        latest = events;
        entries.add(new Events(watcher, headerRevision, events, bytes));
        queuedEvents += events.size();
        queuedBytes += bytes;
    }

    /** How many more events fit. The limit is at least two for each of {@code watchers}, unless the bytes run out. */
    int room(int watchers) {
        return queuedBytes < BYTES_MAX ? Math.max(0, eventsMax(watchers) - queuedEvents) : 0;
    }

    private int eventsMax(int watchers) {
        return Math.max(eventsMax, 2 * watchers);
    }

    /** Whether to fetch more events: the client is reading and the queue is at most half full. */
    boolean wantsMore(int watchers) {
        return credit > 0 && queuedEvents <= eventsMax(watchers) / 2 && queuedBytes <= BYTES_MAX / 2;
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
            WatchResponse whole = Responses.events(events.watcher().id, events.headerRevision(), events.events());
            if (events.watcher().fragment) {
                parts.addAll(Fragments.split(whole, fragmentBytesMax));
            } else {
                parts.add(whole);
            }
            events.watcher().hadEvents = true;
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
        for (Iterator<Entry> each = entries.iterator(); each.hasNext(); ) {
            Entry entry = each.next();
            if (entry instanceof Events events && events.watcher() == watcher) {
                release(events);
                each.remove();
                any = true;
            } else if (entry instanceof Progress progress && (any || progress.watcher() == watcher)) {
                each.remove();
            }
        }
        return any;
    }

    private void release(Events entry) {
        queuedEvents -= entry.events().size();
        queuedBytes -= entry.bytes();
        if (entry.events() == latest) {
            latest = List.of(); // or an idle stream would retain its last events
        }
    }
}
