package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.protocol.KeyspaceCommand;
import dev.akkad.member.protocol.ReadWork;
import dev.akkad.member.protocol.ReclaimCommand;
import dev.akkad.store.CheckpointStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * What KeyspaceActor has to wait for beside applying: what compactions made invisible is not removed before their
 * hashes are computed, and the disk gives space back once what was removed is durable.
 */
final class StoreMaintenance {
    /** Hashes of compactions asked for and not there yet; a compaction beyond leaves none. */
    private static final int HASHES_MAX = 10;

    /** Revisions that a compaction may remove before the store has written once more. */
    private static final int REMOVALS_AHEAD_MAX = 10_000;

    private final Machine machine;
    private final CheckpointStore store;
    private final WriteBehind batches;
    private final ActorRef<KeyspaceCommand> keyspace;
    private final Readers readers;
    private final ActorRef<ReclaimCommand> reclaimer;
    private final Queue<ReclaimCommand.Defragment> rewritings;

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
            CheckpointStore store,
            WriteBehind batches,
            ActorRef<KeyspaceCommand> keyspace) {
        this.machine = machine;
        this.store = store;
        this.batches = batches;
        this.keyspace = keyspace;
        this.readers = parts.readers();
        this.reclaimer = parts.reclaimer();
        this.rewritings = maintenance.rewritings;
    }

    /** A compaction was applied. @param previous compact revision before it */
    void compacted(long previous, long revision) {
        if (hashing < HASHES_MAX) {
            hashing++;
            readers.hash(new ReadWork.HashCompaction(machine, previous, revision, keyspace));
        }
    }

    void hashed(Machine of) {
        if (of == machine) { // else of a former life
            hashing--;
        }
    }

    boolean isHashing() {
        return hashing > 0;
    }

    /** The store has written what was sealed. */
    void written() {
        removedAtWrite = machine.removedRevisions();
    }

    /** Whether a compaction must pause: its removals would make batches that the disk has no time or room for. */
    boolean isAheadOfStore() {
        return machine.removedRevisions() - removedAtWrite >= REMOVALS_AHEAD_MAX;
    }

    /** Wants the store rewritten. @param id who waits for it, 0 = nobody */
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
     * Goes on with what was wanted as far as it goes now; to be called whenever a removal, a write or a rewriting has
     * ended.
     *
     * @return whether a write is to be begun
     */
    boolean advance() {
        if (!defragmentWanted || defragmenting || hashing > 0 || machine.isCompacting()) {
            return false;
        }
        if (!removalSealed) {
            removalSealed = true;
            CheckpointStore.Sealed sealed = store.seal();
            if (sealed != null) {
                batches.add(sealed);
            }
        }
        if (!batches.isEmpty()) {
            return true;
        }
        ReclaimCommand.Defragment rewriting = new ReclaimCommand.Defragment(defragments, keyspace);
        rewritings.add(rewriting);
        reclaimer.tell(rewriting);
        defragments = new ArrayList<>();
        defragmentWanted = false;
        removalSealed = false;
        defragmenting = true;
        return false;
    }
}
