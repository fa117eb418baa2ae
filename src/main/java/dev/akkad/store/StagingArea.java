package dev.akkad.store;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects staged records until they are sealed. Used by one thread. */
final class StagingArea {
    /** A backlog is split at this size: each part frees its memory, and needs its own disk space only. */
    private static final long BATCH_BYTES = 4L << 20;

    /** The batches sealed by one call. */
    record Run(List<StagedBatch> batches) implements CheckpointStore.Sealed {
        @Override
        public long appliedIndex() {
            return batches.get(batches.size() - 1).index();
        }

        @Override
        public long bytes() {
            return batches.stream().mapToLong(StagedBatch::bytes).sum();
        }

        @Override
        public List<CheckpointStore.Sealed> parts() {
            return batches.stream()
                    .<CheckpointStore.Sealed>map(batch -> new Run(List.of(batch)))
                    .toList();
        }
    }

    private final List<StagedBatch> batches = new ArrayList<>();
    private List<Staged> records = new ArrayList<>();
    private long index;
    private long term;
    private long bytes;
    private long liveBytes;

    private int appliedCount;
    private long appliedBytes;
    private long appliedLiveBytes;
    private boolean hasApplied;
    private long number;

    /** @param liveBytesDelta change of the live bytes as far as it is known */
    void add(Staged record, long liveBytesDelta) {
        records.add(record);
        bytes += record.heldBytes();
        liveBytes += liveBytesDelta;
    }

    /** Everything added so far belongs to the next batch. */
    void applied(long appliedIndex, long appliedTerm) {
        index = appliedIndex;
        term = appliedTerm;
        appliedCount = records.size();
        appliedBytes = bytes;
        appliedLiveBytes = liveBytes;
        hasApplied = true;
        if (appliedBytes >= BATCH_BYTES) {
            endBatch();
        }
    }

    @Nullable
    Run seal() {
        if (hasApplied) {
            endBatch();
        }
        Run run = batches.isEmpty() ? null : new Run(List.copyOf(batches));
        batches.clear();
        return run;
    }

    private void endBatch() {
        List<Staged> sealed = records;
        records = new ArrayList<>();
        if (appliedCount < sealed.size()) {
            List<Staged> later = sealed.subList(appliedCount, sealed.size());
            records.addAll(later);
            later.clear();
        }
        StagedBatch batch = new StagedBatch(number, index, term, sealed, appliedBytes, appliedLiveBytes);
        number++;
        bytes -= appliedBytes;
        liveBytes -= appliedLiveBytes;
        appliedCount = 0;
        appliedBytes = 0;
        appliedLiveBytes = 0;
        hasApplied = false;
        batches.add(batch);
    }
}
