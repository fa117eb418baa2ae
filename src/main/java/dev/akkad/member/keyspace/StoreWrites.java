package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.records.CheckpointStore;
import java.util.function.BooleanSupplier;

/**
 * Starts the writes of {@link StoreWriter}, one at a time, and acknowledges applied batches to RaftMember. If the store
 * lags too far, the acknowledgements wait, and with them the applying: until the next batch is durable, not the
 * whole backlog.
 */
final class StoreWrites {
    private final CheckpointStore store;
    private final Machine machine;
    private final WriteBehind batches;
    private final StoreSchedule schedule;
    private final ActorRef<StoreWriter.Write> writer;
    private final long unstoredBytesMax;
    private ActorRef<RaftCommand> raft;
    private BooleanSupplier isShortOfHeap = () -> false;
    private boolean writing;
    private int unconfirmed;

    /** @param raft until {@link #reportTo} */
    StoreWrites(
            CheckpointStore store,
            Machine machine,
            WriteBehind batches,
            StoreSchedule schedule,
            ActorRef<StoreWriter.Write> writer,
            long unstoredBytesMax,
            ActorRef<RaftCommand> raft) {
        this.store = store;
        this.machine = machine;
        this.batches = batches;
        this.schedule = schedule;
        this.writer = writer;
        this.unstoredBytesMax = unstoredBytesMax;
        this.raft = raft;
    }

    /** RaftMember has started or restarted, and expects no acknowledgement for earlier batches. */
    void reportTo(ActorRef<RaftCommand> started) {
        raft = started;
        unconfirmed = 0;
    }

    /** @param condition holds the acknowledgements back too, and is checked after each write */
    void pauseWhile(BooleanSupplier condition) {
        isShortOfHeap = condition;
    }

    /** Call after each batch of entries. */
    void applied() {
        unconfirmed++;
        confirm();
    }

    /** The timer of the {@link StoreSchedule} has fired. */
    void due() {
        schedule.fired();
        writeIfDue();
    }

    private void writeIfDue() {
        if (!writing && schedule.take(store.pendingBytes()) && batches.seal()) {
            writeSealed();
        }
    }

    void writeSealed() {
        if (!writing) {
            writing = true;
            writer.tell(StoreWriter.Write.NOW);
        }
    }

    void advanced(long durableIndex) {
        raft.tell(new RaftCommand.StoreDurable(durableIndex));
        confirm();
    }

    void written(long durableIndex) {
        writing = false;
        raft.tell(new RaftCommand.StoreDurable(durableIndex));
    }

    /** Starts a write if one is due, and acknowledges as far as the store's lag allows. */
    void confirm() {
        writeIfDue();
        if (store.pendingBytes() > unstoredBytesMax) {
            return;
        }
        if (isShortOfHeap.getAsBoolean()) {
            schedule.hurry();
            return;
        }
        for (; unconfirmed > 0; unconfirmed--) {
            raft.tell(new RaftCommand.Applied(machine.appliedIndex(), store.durableIndex()));
        }
    }
}
