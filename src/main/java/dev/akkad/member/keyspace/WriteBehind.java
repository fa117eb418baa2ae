package dev.akkad.member.keyspace;

import dev.akkad.member.Clock;
import dev.akkad.member.meter.Distribution;
import dev.akkad.member.meter.MemberMeters;
import dev.akkad.member.meter.Pauses;
import dev.akkad.store.CheckpointStore;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Batches on their way to the store, in order. It outlives the writer: a batch leaves the queue only when it is on
 * disk.
 */
final class WriteBehind {
    private final CheckpointStore store;
    private final Clock clock;
    private final Distribution commits;
    private final Pauses pauses;
    private final Queue<CheckpointStore.Sealed> batches = new ConcurrentLinkedQueue<>();

    WriteBehind(CheckpointStore store, Clock clock, MemberMeters meters) {
        this.pauses = meters.pauses();
        this.store = store;
        this.clock = clock;
        this.commits = meters.store().commits;
    }

    /** Called by the machine's one writer. */
    void add(CheckpointStore.Sealed batch) {
        batches.add(batch);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Writes all that is queued; called by one thread at a time. @return index that is durable now */
    long writeAll() throws IOException {
        for (CheckpointStore.Sealed batch; (batch = batches.peek()) != null; batches.remove()) {
            long started = clock.monotonicNanos();
            store.write(batch);
            long ended = clock.monotonicNanos();
            commits.add(ended - started);
            pauses.note("store write", ended, ended - started);
        }
        return store.durableIndex();
    }
}
