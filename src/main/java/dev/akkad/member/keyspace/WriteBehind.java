package dev.akkad.member.keyspace;

import dev.akkad.member.health.meter.Distribution;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.meter.Pauses;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The queue of batches to write to the store. Survives restarts of {@link StoreWriter}: a batch is removed only once it
 * is durable.
 */
final class WriteBehind {
    /** @param index at least that of its last entry */
    private record Batch(CheckpointStore.Sealed changes, long index) {}

    private final CheckpointStore store;
    private final LongSupplier journaled;
    private final Clock clock;
    private final Distribution commits;
    private final Pauses pauses;
    private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();

    /** @param journaled the index beyond which the store must not get */
    WriteBehind(CheckpointStore store, LongSupplier journaled, Clock clock, MemberMeters meters) {
        this.pauses = meters.pauses();
        this.store = store;
        this.journaled = journaled;
        this.clock = clock;
        this.commits = meters.store().commits;
    }

    /** Queues what is staged; called by the applying thread. @return whether there is anything to write */
    boolean seal() {
        for (CheckpointStore.Sealed sealed; (sealed = store.seal()) != null; ) {
            batches.add(new Batch(sealed, store.appliedIndex()));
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
     * @return the durable index afterwards; empty if a batch must wait for the journal
     */
    OptionalLong writeAll(LongConsumer advanced) throws IOException {
        for (Batch batch; (batch = batches.peek()) != null; ) {
            if (batch.index() > Math.max(journaled.getAsLong(), store.durableIndex())) {
                return OptionalLong.empty();
            }
            long started = clock.monotonicNanos();
            store.write(batch.changes());
            long ended = clock.monotonicNanos();
            commits.add(ended - started);
            pauses.note("store write", ended, ended - started);
            batches.remove();
            if (!batches.isEmpty()) {
                advanced.accept(store.durableIndex());
            }
        }
        return OptionalLong.of(store.durableIndex());
    }
}
