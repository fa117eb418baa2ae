package dev.akkad.member.watch;

import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one stream that wait for credit, in sending order.
 *
 * <p>Events are bounded: they are accepted only while there is {@link #room}. The response being sent is in {@code
 * parts}, already fragmented. It is sent completely whatever happens to its watcher, so that nothing comes between its
 * fragments.
 *
 * <p>Only a short backlog waits as events. If more than {@link #BEHIND_RESPONSES} would wait beyond the credit, the
 * stream is behind. It then queues a {@link Span} for each watcher, which becomes a batch when its turn has come.
 * Batches cost both sides far less, which lets the client catch up.
 */
final class Outbox {
    static final int EVENTS_MAX = 4096;
    static final long BYTES_MAX = 1L << 20;
    /** As many as etcd queues for a stream before it treats its watchers as slow. */
    static final int BEHIND_RESPONSES = 128;

    /** What an entry takes of the heap, with its span. */
    private static final int ENTRY_BYTES = 112;

    private sealed interface Entry {}

    private record Answer(WatchResponse response) implements Entry {}

    /** A progress response, whose revision may rise while it waits. */
    static final class Progress implements Entry {
        /** Null means the whole stream. */
        private final @Nullable Watcher watcher;

        private final long number;
        private final long eventsBefore;
        private long revision;

        private Progress(@Nullable Watcher watcher, long number, long eventsBefore, long revision) {
            this.watcher = watcher;
            this.number = number;
            this.eventsBefore = eventsBefore;
            this.revision = revision;
        }
    }

    /**
     * @param number how many were queued before it
     * @param bytes the room that is freed when it is sent
     */
    private record Events(
            long number,
            Watcher watcher,
            long headerRevision,
            List<WatchEvent> events,
            WatchListener.@Nullable UnreadEvents rest,
            long bytes)
            implements Entry {}

    /** A watcher's span, which may grow while it waits. */
    static final class Unread implements Entry {
        private final Watcher watcher;
        private final long progressesBefore;
        /** Null once it is dropped, because it may refer to the memory of a former hub. */
        private @Nullable Span span;

        /** The watcher's spans before and after it, from which progress responses separate it. */
        private @Nullable Unread earlier;

        private @Nullable Unread later;

        private Unread(Watcher watcher, long progressesBefore, Span span) {
            this.watcher = watcher;
            this.progressesBefore = progressesBefore;
            this.span = span;
        }

        Watcher watcher() {
            return watcher;
        }

        Span span() {
            return Objects.requireNonNull(span);
        }

        /** Of the watcher's oldest span. */
        long firstRevision() {
            return oldest().span().firstRevision();
        }

        private Unread oldest() {
            Unread oldest = this;
            while (oldest.earlier != null) {
                oldest = oldest.earlier;
            }
            return oldest;
        }
    }

    private final int fragmentBytesMax;
    private final int eventsMax;
    private final HeldEvents held;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Deque<WatchResponse> parts = new ArrayDeque<>();
    private long credit;
    private long numbers;
    /** The events with a lower number count in {@link #held}. */
    private long countedNumbers;

    private int heldEvents;
    private long heldBytes;
    private int spans;
    private int watchersWithSpans;
    private long spannedEvents;
    private long rewoundEvents;
    private long progresses;

    /** How often events or a span were put at the tail. */
    private long eventEntries;

    private int queuedProgresses;
    private int queuedAnswers;
    private @Nullable Progress streamProgress;

    /** @param eventsMax limit of queued events and of spans, normally {@link #EVENTS_MAX} */
    Outbox(int fragmentBytesMax, int eventsMax, HeldEvents held) {
        this.fragmentBytesMax = fragmentBytesMax;
        this.eventsMax = eventsMax;
        this.held = held;
    }

    void addCredit(int responses) {
        credit = Math.min(credit + Math.max(responses, 0), Long.MAX_VALUE / 2);
    }

    /** Events that wait for the client. Those that came after a {@link #rewind} are unknown. */
    int queuedEvents() {
        return (int) Math.min(Integer.MAX_VALUE, heldEvents + spannedEvents + rewoundEvents);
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
        Progress earlier = watcher == null ? streamProgress : watcher.progress;
        progresses++;
        if (earlier != null && earlier.eventsBefore == eventEntries) {
            if (watcher != null && (streamProgress == null || streamProgress.number < earlier.number)) {
                // It concerns no other watcher, so it keeps its place, and thousands of them need no search.
                earlier.revision = revision;
                return;
            }
            entries.remove(earlier);
            forget(earlier);
        }
        Progress next = new Progress(watcher, progresses, eventEntries, revision);
        entries.add(next);
        queuedProgresses++;
        if (watcher == null) {
            streamProgress = next;
        } else {
            watcher.progress = next;
        }
    }

    /** Call when it has left the queue. */
    private void forget(Progress gone) {
        queuedProgresses--;
        if (gone == streamProgress) {
            streamProgress = null;
        } else if (gone.watcher != null && gone.watcher.progress == gone) {
            gone.watcher.progress = null;
        }
    }

    void events(Watcher watcher, long headerRevision, List<WatchEvent> events) {
        add(new Events(numbers, watcher, headerRevision, events, null, ResponseSize.ofEvents(events)));
    }

    /** Until it is sent, {@link #wantsMore} is false, so that the watcher's pin stays where it is. */
    void large(Watcher watcher, long headerRevision, HistoryReader.Large large) {
        long bytes = Math.max(BYTES_MAX / 2 + 1, large.first().bytes());
        add(new Events(numbers, watcher, headerRevision, List.of(large.first()), large.rest(), bytes));
    }

    private void add(Events entry) {
        entries.add(entry);
        eventEntries++;
        numbers++;
        heldEvents += entry.events().size();
        heldBytes += entry.bytes();
    }

    /** Counts the events that still wait. Most are sent in the turn that queues them, and counting takes locks. */
    void countWaiting() {
        Iterator<Entry> latest = entries.descendingIterator();
        while (countedNumbers < numbers && latest.hasNext()) {
            if (latest.next() instanceof Events events) {
                if (events.number() < countedNumbers) {
                    break;
                }
                held.hold(events.events());
            }
        }
        countedNumbers = numbers;
    }

    /** Whether so many more responses leave the backlog short. */
    boolean keepsUpWith(long responses) {
        return spans == 0 && entries.size() + responses - Math.max(credit, 0) <= BEHIND_RESPONSES;
    }

    boolean hasCredit() {
        return credit > 0;
    }

    /**
     * Queues a span, or extends the watcher's last one. But it never comes ahead of a progress response: the client
     * would resume from that one, and get the events twice.
     *
     * @return false if there is no room
     */
    boolean span(Watcher watcher, Span span, int watchers) {
        Unread last = watcher.unread;
        if (last != null && last.progressesBefore == progresses) {
            last.span = last.span().through(span);
        } else if (spans < eventsMax(watchers)) {
            Unread next = new Unread(watcher, progresses, span);
            if (last == null) {
                watchersWithSpans++;
            } else {
                last.later = next;
                next.earlier = last;
            }
            watcher.unread = next;
            entries.add(next);
            eventEntries++;
            spans++;
        } else {
            return false;
        }
        spannedEvents += span.events();
        return true;
    }

    boolean hasSpans() {
        return spans > 0;
    }

    int watchersWithSpans() {
        return watchersWithSpans;
    }

    boolean holdsEvents() {
        return heldEvents > 0;
    }

    /** The span that must be read before {@link #next} can go on; null without one, or without credit. */
    @Nullable
    Unread dueSpan() {
        return credit > 0 && parts.isEmpty() && entries.peek() instanceof Unread unread ? unread : null;
    }

    /** Makes a batch of the due span the next response. Its rest waits for the other watchers, if it may. */
    void read(Unread due, Span.Batch batch) {
        List<WatchEvent> events = batch.events();
        if (!events.isEmpty()) {
            open(due.watcher, events.get(events.size() - 1).revision(), events, null);
        }
        Span rest = batch.rest();
        if (rest == null) {
            entries.remove();
            release(due);
            return;
        }
        spannedEvents += rest.events() - due.span().events();
        due.span = rest;
        if (due.progressesBefore == progresses) {
            entries.add(entries.remove());
            eventEntries++;
        }
    }

    /** Drops a watcher's spans and the progress responses behind them, and moves it back to where they began. */
    void rewind(Watcher watcher) {
        if (watcher.unread == null) {
            return;
        }
        Unread oldest = watcher.unread.oldest();
        watcher.nextRevision = oldest.span().firstRevision();
        if (oldest.progressesBefore != progresses && queuedProgresses > 0) {
            dropProgressBehind(oldest);
        }
        for (Unread each = oldest; each != null; each = each.later) {
            watcher.rewoundEvents += each.span().events();
            rewoundEvents += each.span().events();
            release(each); // it stays in the queue, because thousands of watchers may be rewound at once
        }
    }

    /** The watcher fetches the events of its dropped spans again, or is cancelled. */
    void forgetRewound(Watcher watcher) {
        rewoundEvents -= watcher.rewoundEvents;
        watcher.rewoundEvents = 0;
    }

    private void dropProgressBehind(Unread first) {
        Iterator<Entry> latest = entries.descendingIterator();
        for (Entry entry = latest.next(); entry != first; entry = latest.next()) {
            if (entry instanceof Progress progress) {
                latest.remove();
                forget(progress);
            }
        }
    }

    /** Without the events, which {@link HeldEvents} counts. */
    long heapBytes() {
        return (long) ENTRY_BYTES * spans;
    }

    /** The stream has ended. */
    void close() {
        held.close();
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

    /** The next response, null without credit or responses, or at a span; call {@link #sent} when it is sent. */
    @Nullable
    WatchResponse next() {
        if (credit <= 0) {
            return null;
        }
        while (parts.isEmpty() && !entries.isEmpty() && !isSpan(entries.element())) {
            open(entries.element());
            entries.remove();
        }
        return parts.peek();
    }

    private static boolean isSpan(Entry entry) {
        return entry instanceof Unread unread && unread.span != null;
    }

    void sent() {
        credit -= parts.remove().credit(); // may overdraw the credit
    }

    private void open(Entry entry) {
        if (entry instanceof Answer answer) {
            parts.add(answer.response());
            queuedAnswers--;
        } else if (entry instanceof Progress progress) {
            long id = progress.watcher == null ? Responses.NO_WATCH_ID : progress.watcher.id;
            parts.add(Responses.progress(id, progress.revision));
            forget(progress);
        } else if (entry instanceof Events events) {
            open(events.watcher(), events.headerRevision(), events.events(), events.rest());
            release(events);
        }
    }

    private void open(
            Watcher watcher, long headerRevision, List<WatchEvent> events, WatchListener.@Nullable UnreadEvents rest) {
        WatchResponse whole = Responses.events(watcher.id, headerRevision, events);
        if (rest != null) {
            boolean isSplit = watcher.fragment && ResponseSize.ofEvents(events) + rest.bytes() >= fragmentBytesMax;
            parts.add(Responses.large(whole, isSplit, rest));
        } else if (watcher.fragment) {
            parts.addAll(Fragments.split(whole, fragmentBytesMax));
        } else {
            parts.add(whole);
        }
        watcher.hadEvents = true;
    }

    /**
     * Drops the entries of a cancelled watcher, and the progress responses behind its events, which would claim too
     * much. The client asks again.
     *
     * @return whether there were events among them
     */
    boolean drop(Watcher watcher) {
        if (heldEvents == 0 && watcher.unread == null && watcher.progress == null) {
            return false;
        }
        boolean any = false;
        for (Iterator<Entry> each = entries.iterator(); each.hasNext(); ) {
            Entry entry = each.next();
            if (entry instanceof Events events && events.watcher() == watcher) {
                release(events);
                each.remove();
                any = true;
            } else if (entry instanceof Unread unread && unread.watcher == watcher) {
                release(unread);
                each.remove();
                any = true;
            } else if (entry instanceof Progress progress && (any || progress.watcher == watcher)) {
                each.remove();
                forget(progress);
            }
        }
        return any;
    }

    private void release(Events entry) {
        if (entry.number() < countedNumbers) {
            held.release(entry.events());
        }
        heldEvents -= entry.events().size();
        heldBytes -= entry.bytes();
    }

    /** @param oldest of its watcher's spans */
    private void release(Unread oldest) {
        if (oldest.span == null) {
            return;
        }
        spans--;
        spannedEvents -= oldest.span.events();
        oldest.span = null;
        if (oldest.later == null) {
            oldest.watcher.unread = null;
            watchersWithSpans--;
        } else {
            oldest.later.earlier = null;
        }
    }
}
