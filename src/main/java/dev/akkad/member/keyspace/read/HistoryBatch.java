package dev.akkad.member.keyspace.read;

import dev.akkad.machine.kv.History;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.wire.WatchWire;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.ArrayList;
import java.util.List;

/** Collects whole revisions for a query until there are enough. One that is too large for memory is only measured. */
final class HistoryBatch {
    /** Of the heap. Above the default limit of a request, so that only deletes and previous values exceed it. */
    private static final int REVISION_BYTES_MAX = 2 << 20;

    private final History history;
    private final HistoryQuery query;
    private final List<WatchEvent> events = new ArrayList<>();
    private int revisions;
    private long bytes;

    // Of the last revision.
    private long main;
    private int firstOfMain;
    private long unreadEvents;
    private long unreadBytes;
    private Revision lastUnread = new Revision(0, 0);

    /** 0 = it has not stopped the scan. */
    private long stoppedAt;

    HistoryBatch(History history, HistoryQuery query) {
        this.history = history;
        this.query = query;
    }

    HistoryQuery query() {
        return query;
    }

    /** Returns whether to go on. */
    boolean offer(ScannedEvent scanned) {
        Event event = scanned.event;
        boolean isNext = event.revision().main() != main;
        if (isNext && isLarge()) {
            return false;
        }
        if (!query.selection().accepts(event)) {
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
        return add(scanned.watched(query.selection().prevKv(), query.oldest()));
    }

    private boolean add(WatchEvent found) {
        events.add(found);
        bytes += found.bytes();
        boolean isHeavy = heapBytes() > REVISION_BYTES_MAX;
        if (revisions > 1 && (revisions > query.revisionsMax() || bytes > query.bytesMax() || isHeavy)) {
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
        lastUnread = event.revision();
        unreadEvents++;
        unreadBytes += WatchWire.eventSize(
                event, query.selection().prevKv() ? history.previousLength(event, query.oldest()) : 0);
    }

    private long heapBytes() {
        return bytes + (long) WatchEvent.OBJECT_BYTES * events.size();
    }

    /** Ends it before this revision, which is the last that it has seen or a later one. */
    void stopAt(long revision) {
        if (revision == main) {
            events.subList(firstOfMain, events.size()).clear();
            unreadEvents = 0;
        }
        stoppedAt = Math.max(query.from(), Math.min(query.to(), revision));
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

    Revision lastUnread() {
        return lastUnread;
    }

    long nextRevision() {
        return stoppedAt == 0 ? query.to() : stoppedAt;
    }
}
