package dev.akkad.member.keyspace;

import dev.akkad.member.Clock;
import dev.akkad.member.meter.Distribution;
import dev.akkad.member.meter.MemberMeters;
import dev.akkad.member.meter.Pauses;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;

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
        for (CheckpointStore.Sealed sealed; (sealed = store.seal()) != null; ) {
            batches.add(sealed);
        }
        return !batches.isEmpty();
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /**
     * Writes all queued batches; one thread at a time.
     *
     * @param advanced gets the durable index after each batch but the last
     * @return the durable index afterwards
     */
    long writeAll(LongConsumer advanced) throws IOException {
        for (CheckpointStore.Sealed batch; (batch = batches.peek()) != null; ) {
            long started = clock.monotonicNanos();
            store.write(batch);
            long ended = clock.monotonicNanos();
            commits.add(ended - started);
            pauses.note("store write", ended, ended - started);
            batches.remove();
            if (!batches.isEmpty()) {
                advanced.accept(store.durableIndex());
            }
        }
        return store.durableIndex();
    }
}
