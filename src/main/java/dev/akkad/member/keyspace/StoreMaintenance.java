package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.member.protocol.KeyspaceCommand;
import dev.akkad.member.protocol.ReadWork;
import dev.akkad.member.protocol.ReclaimCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Orders {@link KeyspaceActor}'s background work. A compaction is hashed before it deletes anything, and its deletions
 * are made durable before a defragmentation starts, which would otherwise free nothing.
 */
final class StoreMaintenance {
    /** Most compaction hashes in progress; further compactions are not hashed. */
    private static final int HASHES_MAX = 10;

    /** Most revisions that compaction may delete between two store writes. */
    private static final int REMOVALS_AHEAD_MAX = 10_000;

    private final Machine machine;
    private final WriteBehind batches;
    private final ActorRef<KeyspaceCommand> keyspace;
    private final Readers readers;
    private final ActorRef<ReclaimCommand> reclaimer;
    private final Queue<ReclaimCommand.Defragment> rewritings;
    private final Runnable noSpace;

    private int hashing;
    private long removedAtWrite;
    private List<Long> defragments = new ArrayList<>();
    private boolean defragmentWanted;
    private boolean removalSealed;
    private boolean defragmenting;

    StoreMaintenance(
            MaintenanceQueues maintenance,
            KeyspaceActor.Parts parts,
            Machine machine,
            WriteBehind batches,
            ActorRef<KeyspaceCommand> keyspace) {
        this.machine = machine;
        this.batches = batches;
        this.keyspace = keyspace;
        this.readers = parts.readers();
        this.reclaimer = parts.reclaimer();
        this.rewritings = maintenance.rewritings;
        this.noSpace = parts.noSpace();
    }

    /**
     * Call after a request was applied. Its proposer checked only its own store, which may be smaller or have a larger
     * quota. Deletes raise no alarm: they are the way out.
     */
    void applied(Request request, Outcome outcome) {
        if (outcome instanceof Outcome.Done && Machine.cost(request) > 0 && machine.isAtQuota()) {
            noSpace.run();
        }
    }

    /** Call after a compaction was applied. @param previous the compact revision before it */
    void compacted(long previous, long revision) {
        if (hashing < HASHES_MAX) {
            hashing++;
            readers.hash(new ReadWork.HashCompaction(machine, previous, revision, keyspace));
        }
    }

    void hashed(Machine of) {
        if (of == machine) { // otherwise from a previous incarnation
            hashing--;
        }
    }

    boolean isHashing() {
        return hashing > 0;
    }

    /** Call after the store has written the sealed batches. */
    void written() {
        removedAtWrite = machine.removedRevisions();
    }

    /** Whether compaction must pause, because its deletions would pile up faster than the store writes them. */
    boolean isAheadOfStore() {
        return machine.removedRevisions() - removedAtWrite >= REMOVALS_AHEAD_MAX;
    }

    /** Requests a defragmentation. @param id the waiting request, 0 = none */
    void defragment(long id) {
        defragmentWanted = true;
        if (id != 0) {
            defragments.add(id);
        }
    }

    void defragmented() {
        defragmenting = false;
    }

    /**
     * Advances a requested defragmentation as far as possible. Call whenever a compaction, a store write or a
     * defragmentation has finished.
     *
     * @return whether the caller must start a store write
     */
    boolean advance() {
        if (!defragmentWanted || defragmenting || hashing > 0 || machine.isCompacting()) {
            return false;
        }
        if (!removalSealed) {
            removalSealed = true;
            batches.seal();
        }
        if (!batches.isEmpty()) {
            return true;
        }
        ReclaimCommand.Defragment defragmentation = new ReclaimCommand.Defragment(defragments, keyspace);
        rewritings.add(defragmentation);
        reclaimer.tell(defragmentation);
        defragments = new ArrayList<>();
        defragmentWanted = false;
        removalSealed = false;
        defragmenting = true;
        return false;
    }
}
