package dev.akkad.member.keyspace;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.store.records.CheckpointStore;
import java.util.function.Predicate;

/** Weighs the removal of compacted revisions against the reads that still need them, and against further entries. */
final class RemovalPace {
    /** While writes are refused for lack of room, or soon will be, reads delay a removal no longer than this. */
    private static final long SHORTAGE_HOLD_MILLIS = 30_000;

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final ReadPins pins;
    private final Machine machine;
    private final Predicate<Machine> fillsAVoter;

    /** The least that the data have taken since no removal was due. */
    private long lowestBytes;

    RemovalPace(KeyspaceActor.Shared shared, Machine machine) {
        this.env = shared.env();
        this.machineState = shared.machineState();
        this.pins = shared.inFlight().pins;
        this.machine = machine;
        this.fillsAVoter = shared.fillsAVoter();
        this.lowestBytes = machine.heap().bytes();
    }

    /** How far running reads let a compaction at {@code wanted} remove now. */
    long removableUpTo(long wanted) {
        long holdMillis = env.settings().limits().heap().compactionHold().toMillis();
        if (isShortOfDisk() || isShortOfHeap()) {
            holdMillis = isUrgent() ? 0 : Math.min(holdMillis, SHORTAGE_HOLD_MILLIS);
        }
        return pins.removableUpTo(wanted, env.clock().monotonicMillis(), risksAlarm() ? 0 : holdMillis);
    }

    private boolean isShortOfDisk() {
        return machineState.spaceLow() || !machine.alarms().isEmpty();
    }

    /** A member admits writes as if its data were in the smallest voter's heap, however large its own is. */
    private boolean isShortOfHeap() {
        return env.heap().plan().isNearLimit(machine.heap().bytes()) || fillsAVoter.test(machine);
    }

    /** An alarm stays until somebody disarms it, so no read may cause one. */
    private boolean risksAlarm() {
        CheckpointStore store = machineState.store();
        long quota = env.settings().limits().quotaBytes();
        return store != null
                && quota > 0
                && store.sizeBytes() > quota - quota / 10
                && machine.alarms().isEmpty();
    }

    /**
     * Whether further entries must wait for the removal. A member that catches up gets those at once which were
     * admitted only after the others had finished it. Ask after each batch.
     */
    boolean isUrgent() {
        HeapPlan plan = env.heap().plan();
        long bytes = machine.heap().bytes();
        boolean isDue = machine.finishedCompactRevision() < machine.compactRevision();
        lowestBytes = isDue ? Math.min(lowestBytes, bytes) : bytes;
        return bytes > plan.limitBytes() + plan.reserveBytes() && bytes - lowestBytes > plan.urgentGrowthBytes();
    }
}
