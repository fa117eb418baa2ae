package dev.akkad.member.read;

import dev.akkad.machine.kv.History;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.Revision;
import dev.akkad.mvcc.Watchers;

/** One pass over the history that fills the batches of many watchers. */
final class SharedScan {
    /** Of all batches together. Beyond it only the first goes on, so that each scan serves somebody. */
    private static final long HEAP_BYTES_MAX = 2 << 20;

    private static final class Part {
        private final HistoryBatch batch;
        private final long from;
        private final long to;
        private final boolean isFirst;
        private boolean isOpen = true;

        Part(HistoryBatch batch, long from, long to, boolean isFirst) {
            this.batch = batch;
            this.from = from;
            this.to = to;
            this.isFirst = isFirst;
        }
    }

    private final Watchers<Part> parts = new Watchers<>();
    private long lowest = Long.MAX_VALUE;
    private long highest;
    private int open;
    private long heapBytes;

    void add(KeyRange range, long from, long to, HistoryBatch batch) {
        parts.add(range, new Part(batch, from, to, open++ == 0));
        lowest = Math.min(lowest, from);
        highest = Math.max(highest, to);
    }

    void run(History history) {
        if (open > 0) {
            history.events(new Revision(lowest, 0), highest, event -> {
                parts.match(event.kv().key(), part -> offer(event, part));
                return open > 0;
            });
        }
    }

    private void offer(Event event, Part part) {
        long main = event.revision().main();
        if (!part.isOpen || main < part.from || main >= part.to) {
            return;
        }
        if (heapBytes > HEAP_BYTES_MAX && !part.isFirst && !part.batch.isLarge()) {
            part.batch.stopAt(main);
            part.isOpen = false;
        } else {
            long before = part.batch.heapBytes();
            part.isOpen = part.batch.test(event);
            heapBytes += part.batch.heapBytes() - before;
        }
        open -= part.isOpen ? 0 : 1;
    }
}
