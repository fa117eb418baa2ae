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
 * The queue of batches to write to the store. Survives restarts of {@link StoreWriter}: a batch is removed only once it
 * is durable.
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

    /** Queues what is staged; called by the applying thread. @return whether there is anything to write */
    boolean seal() {
        CheckpointStore.Sealed sealed = store.seal();
        if (sealed != null) {
            batches.add(sealed);
        }
        return !batches.isEmpty();
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Writes all queued batches; one thread at a time. @return the durable index afterwards */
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
