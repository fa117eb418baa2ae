package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.keyspace.maintenance.Defragmentation;
import dev.akkad.member.keyspace.maintenance.MaintenanceQueues;
import dev.akkad.member.keyspace.maintenance.PendingCompaction;
import dev.akkad.member.keyspace.maintenance.ReclaimCommand;
import dev.akkad.member.keyspace.read.ReadWork;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Compacts and defragments in the background, on the thread of {@link KeyspaceActor}. A compaction is hashed before it
 * deletes anything, and its deletions are made durable before a defragmentation starts, which would otherwise free
 * nothing. Nothing waits for a later compaction: these may come faster than they are hashed.
 */
final class StoreMaintenance {
    /** Most compaction hashes in progress; further compactions are not hashed. */
    private static final int HASHES_MAX = 10;

    /** Most revisions that compaction may delete between two store writes: seconds' worth, at little memory each. */
    private static final int REMOVALS_AHEAD_MAX = 100_000;

    /** Defragment returns after this delay even if it is still running. */
    private static final Duration DEFRAGMENT_RESPONSE_DELAY = Duration.ofSeconds(2);

    /**
     * A physical compaction waits this long for running reads. It then returns, and what they need is removed later.
     */
    private static final long HELD_RESPONSE_MILLIS = 2000;

    private static final Duration HELD_RETRY = Duration.ofMillis(100);

    /** Calls {@link #compactSome}. */
    enum CompactSome implements KeyspaceCommand.Internal {
        INSTANCE
    }

    /** Calls {@link #answerDefragment}. */
    record DefragmentGoesOn(long id) implements KeyspaceCommand.Internal {}

    /** The way from the machine's changes to the store. */
    record Storing(WriteBehind batches, StoreSchedule schedule, StoreWrites writes) {}

    private final MemberSettings.Maintenance settings;
    private final Duration requestTimeout;
    private final Clock clock;
    private final HeapPool heap;
    private final RemovalPace pace;
    private final MachineState machineState;
    private final PendingRequests pending;
    private final MaintenanceQueues queues;
    private final KeyspaceActor.Parts parts;
    private final ApplyMeter meter;
    private final Machine machine;
    private final WriteBehind batches;
    private final StoreSchedule schedule;
    private final StoreWrites writes;
    private final ActorRef<KeyspaceCommand> keyspace;
    private final TimerScheduler<KeyspaceCommand> timers;

    /** For each compaction that is being hashed, oldest first, the compact revision before it. */
    private final Queue<Long> hashing = new ArrayDeque<>();

    private long deletedMillis;

    /** Since when only running reads have kept the compaction from its end. */
    private long heldSinceMillis = Long.MAX_VALUE;

    private long removedAtWrite;
    private long removedAtPreviousWrite;
    private List<Long> defragments = new ArrayList<>();
    private boolean defragmentWanted;
    /** The compaction whose deletions the wanted defragmentation waits for. */
    private long defragmentAfter;

    private boolean removalSealed;
    private boolean defragmenting;

    StoreMaintenance(
            KeyspaceActor.Shared shared,
            KeyspaceActor.Parts parts,
            ApplyMeter meter,
            Machine machine,
            Storing storing,
            ActorRef<KeyspaceCommand> keyspace,
            TimerScheduler<KeyspaceCommand> timers) {
        this.settings = shared.env().settings().upkeep();
        this.requestTimeout = shared.env().settings().timing().requestTimeout();
        this.clock = shared.env().clock();
        this.heap = shared.env().heap();
        this.pace = new RemovalPace(shared, machine);
        this.machineState = shared.machineState();
        this.pending = shared.inFlight().pending;
        this.queues = shared.maintenance();
        this.parts = parts;
        this.meter = meter;
        this.machine = machine;
        this.batches = storing.batches();
        this.schedule = storing.schedule();
        this.writes = storing.writes();
        this.keyspace = keyspace;
        this.timers = timers;
    }

    /** Takes up what a previous incarnation or process has left. */
    void resume() {
        keyspace.tell(CompactSome.INSTANCE);
        queues.defragments.forEach(id -> keyspace.tell(new KeyspaceCommand.Defragment(id)));
    }

    /**
     * Call after a request was applied. Its proposer checked only its own store, which may be smaller or have a larger
     * quota. Deletes raise no alarm: they are the way out.
     */
    void applied(Request request, Outcome outcome) {
        if (outcome instanceof Outcome.Done
                && Machine.cost(request) > 0
                && machine.quota().isReached()) {
            parts.noSpace().run();
        }
    }

    /** Call after a compaction was applied. @param previous the compact revision before it */
    void compacted(long previous, long revision) {
        if (hashing.size() < HASHES_MAX) {
            hashing.add(previous);
            parts.readers().hash(new ReadWork.HashCompaction(machine, previous, revision, keyspace));
        }
        keyspace.tell(CompactSome.INSTANCE);
    }

    void answerWhenCompacted(PendingCompaction compaction) {
        queues.compactions.add(compaction);
        queues.compactionsProceed(pending);
    }

    void hashed(Machine of) {
        if (of == machine) { // otherwise from a previous incarnation
            hashing.remove();
        }
        compactSome();
    }

    /** Deletes one batch of compacted revisions and schedules the next. */
    void compactSome() {
        long wanted = hashing.isEmpty() ? machine.compactRevision() : hashing.element();
        long upTo = Math.max(machine.removingUpTo(), pace.removableUpTo(wanted));
        boolean more = machine.finishedCompactRevision() < upTo;
        if (!more && upTo < wanted) {
            awaitReads(wanted);
            return;
        }
        heldSinceMillis = Long.MAX_VALUE;
        if (!more && !hashing.isEmpty()) {
            return; // hashed() resumes the compaction
        }
        if (machine.removedRevisions() - removedAtWrite
                >= Math.min(REMOVALS_AHEAD_MAX, heap.plan().pendingRemovals(heap.takenBytes()))) {
            awaitStore();
            return;
        }
        deletedMillis = clock.monotonicMillis();
        queues.compactionsProceed(pending);
        if (more && (deleteBatch(upTo, wanted) || upTo < wanted)) {
            timers.startSingleTimer(CompactSome.INSTANCE, pace.isUrgent() ? Duration.ZERO : settings.compactionPause());
        }
        machine.applied();
        schedule.hurry(); // the database shrinks only once the deletions are written
        answerCompactions(machine.finishedCompactRevision());
        advanceDefragment();
    }

    private void awaitReads(long wanted) {
        deletedMillis = clock.monotonicMillis();
        heldSinceMillis = Math.min(heldSinceMillis, deletedMillis);
        if (deletedMillis - heldSinceMillis >= HELD_RESPONSE_MILLIS) {
            answerCompactions(wanted);
        }
        timers.startSingleTimer(CompactSome.INSTANCE, HELD_RETRY);
    }

    /** See {@link RemovalPace#isUrgent}. */
    boolean isRemovalUrgent() {
        return pace.isUrgent();
    }

    private void awaitStore() {
        if (clock.monotonicMillis() - deletedMillis >= requestTimeout.toMillis()) {
            queues.compactionsStall(pending);
        }
        schedule.hurry();
        timers.startSingleTimer(CompactSome.INSTANCE, Duration.ofMillis(StoreSchedule.HURRIED_MILLIS));
    }

    /** @return whether there is more to delete */
    private boolean deleteBatch(long upTo, long wanted) {
        long removed = machine.removedRevisions();
        long finished = machine.finishedCompactRevision();
        long since = meter.compacting();
        boolean more = machine.compactSome(settings.compactionBatch(), upTo);
        meter.compacted(since, machine.removedRevisions() - removed);
        if (machine.finishedCompactRevision() != finished && upTo >= wanted) {
            meter.compactionFinished(machine.finishedCompactRevision());
        }
        return more;
    }

    /** Skips compactions that a previous incarnation applied and this one has not reapplied yet. */
    private void answerCompactions(long upTo) {
        queues.compactions.removeIf(compaction -> {
            boolean isDone = compaction.index() <= machine.appliedIndex() && compaction.revision() <= upTo;
            if (isDone) {
                pending.complete(compaction.requestId(), compaction.outcome());
            }
            return isDone;
        });
    }

    /** Call after the store has written the sealed batches. */
    void written() {
        // The write was sealed after the previous one ended, so it may hold any removal since the one before that.
        if (machine.removedRevisions() != removedAtPreviousWrite) {
            parts.reclaimer().tell(ReclaimCommand.Reclaim.INSTANCE);
        }
        removedAtPreviousWrite = removedAtWrite;
        removedAtWrite = machine.removedRevisions();
        advanceDefragment();
    }

    /** For a client's request. */
    void defragment(long id) {
        if (pending.isWaiting(id)) {
            defragments.add(id);
            timers.startSingleTimer(new DefragmentGoesOn(id), DEFRAGMENT_RESPONSE_DELAY);
            defragment();
        }
    }

    void defragment() {
        defragmentWanted = true;
        defragmentAfter = machine.compactRevision();
        removalSealed = false;
        advanceDefragment();
    }

    /** Responds to a client whose defragmentation may still be running. */
    void answerDefragment(long id) {
        boolean isStuck = machineState.spaceLow() && !batches.isEmpty();
        pending.complete(
                id,
                isStuck
                        ? new Outcome.Refused(EtcdError.NO_SPACE)
                        : new Outcome.Done(new Response.Done(machine.revision())));
    }

    void defragmented() {
        defragmenting = false;
        advanceDefragment();
    }

    /** Advances a requested defragmentation as far as possible. */
    private void advanceDefragment() {
        if (!defragmentWanted || defragmenting || machine.finishedCompactRevision() < defragmentAfter) {
            return;
        }
        if (!removalSealed) {
            removalSealed = true;
            batches.seal();
        }
        if (!batches.isEmpty()) {
            writes.writeSealed();
            return;
        }
        queues.defragmentations.add(new Defragmentation(defragments, keyspace));
        parts.reclaimer().tell(ReclaimCommand.Reclaim.INSTANCE);
        defragments = new ArrayList<>();
        defragmentWanted = false;
        defragmenting = true;
    }
}
