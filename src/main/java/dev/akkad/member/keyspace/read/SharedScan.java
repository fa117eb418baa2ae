package dev.akkad.member.keyspace.read;

import dev.akkad.machine.kv.History;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionPart;
import dev.akkad.machine.mvcc.Watchers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;

/** One pass over the history that fills the batches of many watchers, or over the parts of it that one batch needs. */
final class SharedScan {
    /** A revision with more events is large. A scan enters it only for a watcher that the index could not serve. */
    static final int LARGE_EVENTS = Keyspace.LISTED_EVENTS_MAX;

    /** Of all batches together. Beyond it only the earliest goes on, so that each scan serves somebody. */
    private static final long HEAP_BYTES_MAX = 2 << 20;

    /** A scan that only measures a large revision lets other reads go first after so many events. */
    private static final int STEP_EVENTS = 16_384;

    private static final int REFERENCE_BYTES = 8;

    private static final class Part {
        private final HistoryBatch batch;
        private boolean isOpen = true;
        /** Without the events that another batch took first. */
        private long heapBytes;

        Part(HistoryBatch batch) {
            this.batch = batch;
        }
    }

    private final History history;
    private final List<Part> all = new ArrayList<>();
    private final Watchers<Part> parts = new Watchers<>();
    private final boolean avoidsLarge;
    /** What is left to decode; the first and the last of each may be of different revisions. */
    private final Queue<RevisionPart> stretches;

    private int open;
    private long heapBytes;
    private int stepEvents;
    private Revision reached = new Revision(0, 0);
    private boolean isPaused;

    private SharedScan(
            History history,
            Collection<HistoryBatch> batches,
            Collection<RevisionPart> stretches,
            boolean avoidsLarge) {
        this.history = history;
        this.stretches = new ArrayDeque<>(stretches);
        this.avoidsLarge = avoidsLarge;
        for (HistoryBatch batch : batches) {
            Part part = new Part(batch);
            all.add(part);
            parts.add(batch.query().selection().range(), part);
        }
        all.sort(Comparator.comparingLong(part -> part.batch.query().from()));
        open = all.size();
    }

    /** @param batches at least one */
    static SharedScan ofAll(History history, Collection<HistoryBatch> batches) {
        long from =
                batches.stream().mapToLong(each -> each.query().from()).min().orElseThrow();
        long to = batches.stream().mapToLong(each -> each.query().to()).max().orElseThrow();
        RevisionPart all = new RevisionPart(new Revision(from, 0), new Revision(to - 1, Long.MAX_VALUE));
        return new SharedScan(history, batches, List.of(all), true);
    }

    /** @param changed where the index has found the batch's range changed */
    static SharedScan ofParts(History history, HistoryBatch batch, Collection<RevisionPart> changed) {
        return new SharedScan(history, List.of(batch), changed, false);
    }

    /** Returns whether it is finished. If not, it holds next to no memory until the next step. */
    boolean step() {
        stepEvents = 0;
        isPaused = false;
        while (open > 0 && !stretches.isEmpty()) {
            RevisionPart stretch = stretches.element();
            Revision from = reached.compareTo(stretch.first()) < 0
                    ? stretch.first()
                    : new Revision(reached.main(), reached.sub() + 1);
            history.events(from, stretch.last().main() + 1, event -> visit(event, stretch.last()));
            if (isPaused) {
                return false;
            }
            stretches.remove();
        }
        return true;
    }

    private boolean visit(Event event, Revision last) {
        reached = event.revision();
        if (avoidsLarge && reached.sub() == LARGE_EVENTS && !isNeeded(reached.main())) {
            all.forEach(part -> stop(part, reached.main()));
            return false;
        }
        ScannedEvent scanned = new ScannedEvent(history, event);
        parts.match(event.kv().key(), part -> offer(scanned, part));
        boolean hasMore = open > 0 && reached.compareTo(last) < 0;
        isPaused = hasMore && ++stepEvents >= STEP_EVENTS && heapBytes == 0;
        return hasMore && !isPaused;
    }

    private boolean isNeeded(long revision) {
        return all.stream().anyMatch(part -> part.isOpen && part.batch.query().from() == revision);
    }

    private void offer(ScannedEvent scanned, Part part) {
        long main = scanned.event.revision().main();
        HistoryBatch batch = part.batch;
        if (!part.isOpen || main < batch.query().from() || main >= batch.query().to()) {
            return;
        }
        if (heapBytes > HEAP_BYTES_MAX && part != all.get(0) && !batch.isLarge()) {
            stop(part, main);
            return;
        }
        long sharedBytes = scanned.heapBytes();
        int events = batch.events().size();
        if (!batch.offer(scanned)) {
            close(part);
        }
        long added = batch.isLarge()
                ? -part.heapBytes
                : scanned.heapBytes() - sharedBytes + (batch.events().size() > events ? REFERENCE_BYTES : 0);
        part.heapBytes += added;
        heapBytes += added;
    }

    private void stop(Part part, long revision) {
        if (part.isOpen) {
            part.batch.stopAt(revision);
            close(part);
        }
    }

    private void close(Part part) {
        part.isOpen = false;
        open--;
    }
}
