package dev.akkad.store.state;

import dev.akkad.store.records.CheckpointStore;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Collects staged records until they are sealed. Used by one thread. */
final class StagingArea {
    /** A backlog is split at this size: each part frees its memory, and needs its own disk space only. */
    private static final long BATCH_BYTES = 4L << 20;

    /** @param number counts the parts, to detect one that is written out of order */
    record Part(long number, long appliedIndex, long term, StagedBatch batch) implements CheckpointStore.Sealed {
        @Override
        public long bytes() {
            return batch.heldBytes;
        }
    }

    /** Only the last one may still grow. */
    private final Deque<Part> parts = new ArrayDeque<>();

    private StagedBatch unapplied = new StagedBatch();
    private long nextNumber;

    /** Takes the changes of the entry that is being applied. */
    StagedBatch unapplied() {
        return unapplied;
    }

    /** Everything staged so far may be sealed. */
    void applied(long index, long term) {
        if (parts.isEmpty() || parts.getLast().batch().heldBytes >= BATCH_BYTES) {
            parts.add(new Part(nextNumber++, index, term, unapplied));
        } else {
            Part last = parts.removeLast();
            last.batch().addAll(unapplied);
            parts.add(new Part(last.number(), index, term, last.batch()));
        }
        unapplied = new StagedBatch();
    }

    @Nullable
    Part seal() {
        return parts.poll();
    }
}
