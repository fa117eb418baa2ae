package dev.akkad.member.keyspace;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reacts when this member's own data grow: it warns near their limit, and makes the clients give way. */
final class HeapMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(HeapMonitor.class);

    private final HeapPool heap;

    /** 0 = the data are well below the limit. */
    private long warnedAtBytes;

    HeapMonitor(HeapPool heap) {
        this.heap = heap;
    }

    /** Call after each batch. Data that nothing limits get a new warning for each eighth, so the last names enough. */
    void check() {
        long bytes = heap.dataBytes();
        if (!heap.plan().isNearLimit(bytes + bytes / 8)) {
            warnedAtBytes = 0;
        } else if (heap.plan().isNearLimit(bytes) && bytes > warnedAtBytes + warnedAtBytes / 8) {
            warnedAtBytes = bytes;
            LOG.warn(
                    "the heap is nearly full: the data take {}, and their limit is {};"
                            + " compact, delete keys, or start with {} in AKKAD_JAVA_OPTS",
                    ByteCounts.text(bytes),
                    ByteCounts.text(heap.plan().limitBytes()),
                    HeapPlan.advisedOption(bytes));
        }
        heap.reclaimExcess();
    }
}
