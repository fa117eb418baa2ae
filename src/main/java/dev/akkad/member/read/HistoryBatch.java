package dev.akkad.member.read;

import dev.akkad.machine.kv.History;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import dev.akkad.mvcc.Event;
import dev.akkad.wire.WatchWire;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Collects whole revisions for a watcher until there are enough. One that is too large for memory is only measured. */
final class HistoryBatch implements Predicate<Event> {
    /** Of the heap. Above the default limit of a request, so that only deletes and previous values exceed it. */
    private static final int REVISION_BYTES_MAX = 2 << 20;

    private final History history;
    private final HistoryReader.Request request;
    private final long oldest;
    private final List<WatchEvent> events = new ArrayList<>();
    private int revisions;
    private long bytes;

    // Of the last revision.
    private long main;
    private int firstOfMain;
    private long unreadEvents;
    private long unreadBytes;

    /** 0 = it has not stopped the scan. */
    private long stoppedAt;

    /** @param oldest revisions below it count as compacted */
    HistoryBatch(History history, HistoryReader.Request request, long oldest) {
        this.history = history;
        this.request = request;
        this.oldest = oldest;
    }

    static WatchEvent watched(History history, EventSelection selection, Event event, long oldest) {
        return new WatchEvent(event, selection.prevKv() ? history.previous(event, oldest) : null);
    }

    /** Returns whether to go on. */
    @Override
    public boolean test(Event event) {
        boolean isNext = event.revision().main() != main;
        if (isNext && isLarge()) {
            return false;
        }
        if (!request.selection().accepts(event)) {
            return true;
        }
        if (isNext) {
            main = event.revision().main();
            firstOfMain = events.size();
            revisions++;
        }
        if (isLarge()) {
            leaveUnread(event);
            return true;
        }
        return add(event);
    }

    private boolean add(Event event) {
        WatchEvent found = watched(history, request.selection(), event, oldest);
        events.add(found);
        bytes += found.bytes();
        boolean isHeavy = heapBytes() > REVISION_BYTES_MAX;
        if (revisions > 1 && (revisions > request.revisionsMax() || bytes > request.bytesMax() || isHeavy)) {
            stopAt(main);
            return false;
        }
        if (isHeavy) {
            List<WatchEvent> afterFirst = events.subList(1, events.size());
            afterFirst.forEach(each -> leaveUnread(each.event()));
            afterFirst.clear();
        }
        return true;
    }

    private void leaveUnread(Event event) {
        unreadEvents++;
        unreadBytes +=
                WatchWire.eventSize(event, request.selection().prevKv() ? history.previousLength(event, oldest) : 0);
    }

    long heapBytes() {
        return bytes + (long) WatchEvent.OBJECT_BYTES * events.size();
    }

    /** Ends it before this revision, which is the last that it has seen or a later one. */
    void stopAt(long revision) {
        if (revision == main) {
            events.subList(firstOfMain, events.size()).clear();
        }
        stoppedAt = revision;
    }

    /** If so, {@link #events} has only the first. */
    boolean isLarge() {
        return unreadEvents > 0;
    }

    List<WatchEvent> events() {
        return events;
    }

    long unreadEvents() {
        return unreadEvents;
    }

    long unreadBytes() {
        return unreadBytes;
    }

    /** @param scannedTo where the scan would have ended */
    long nextRevision(long scannedTo) {
        return stoppedAt == 0 ? scannedTo : stoppedAt;
    }
}
