package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The remaining lease TTLs that the leader of one term records for the leader of the next.
 *
 * <p>Dropping a checkpoint only extends a lease, so one is dropped whenever a renewal may have gone unrecorded: after
 * one further term, whose leader may not use checkpoints, and after the first release, which ignores checkpoints, has
 * applied entries to this store. Members may therefore differ here, so the records are in {@link Bucket#META} and
 * excluded from hashes and snapshot files. They are not in the lease's own record, which the first release would trust
 * forever.
 */
public final class LeaseCheckpoints {
    /** Followed by the lease id. */
    private static final String PREFIX = "akkad_lease_checkpoint/";
    /** The applied index up to which the records were maintained. */
    private static final Bytes VALID_AT = Bytes.utf8(PREFIX);

    private final MachineStore store;
    private final Leases leases;
    /** Records to delete with the next entry, because opening a store must not write. */
    private final List<Bytes> obsolete = new ArrayList<>();

    private Map<Long, Long> current = new TreeMap<>();
    /** All entries from this index on belong to the current term and were applied by this instance. */
    private long knownFrom;

    private long index;
    private long validAt;

    // Written by the applying thread, under this object's lock.
    private Map<Long, Long> inherited = new TreeMap<>();
    private long term;

    LeaseCheckpoints(MachineStore store, Leases leases) {
        this.store = store;
        this.leases = leases;
        this.index = store.appliedIndex();
        this.term = store.appliedTerm();
        this.knownFrom = index;
        this.validAt = text(index).equals(store.get(Bucket.META, VALID_AT)) ? index : 0;
        store.scan(Bucket.META, (key, value) -> {
            if (isRecord(key) && validAt == 0) {
                obsolete.add(key);
            } else if (isRecord(key) && !key.equals(VALID_AT)) {
                current.put(Long.parseLong(key.utf8().substring(PREFIX.length())), Long.parseLong(value.utf8()));
            }
            return true;
        });
    }

    /** Whether a key of {@link Bucket#META} belongs to the checkpoints. */
    public static boolean isRecord(Bytes key) {
        return key.utf8().startsWith(PREFIX);
    }

    /** Call before applying each entry. */
    void advance(long entryIndex, long entryTerm) {
        index = entryIndex;
        if (entryTerm != term) {
            beginTerm(entryTerm);
        }
        if (!obsolete.isEmpty()) {
            obsolete.forEach(key -> store.delete(Bucket.META, key));
            obsolete.clear();
        }
    }

    private synchronized void beginTerm(long next) {
        term = next;
        knownFrom = index;
        inherited = current;
        current = new TreeMap<>();
        inherited.keySet().forEach(id -> obsolete.add(key(id)));
    }

    /** The index of the entry being applied. */
    long index() {
        return index;
    }

    /** @return whether the request is known to come from this term's leader; clears are applied regardless */
    boolean apply(Request.LeaseCheckpoint request) {
        boolean isOfThisTerm = request.seenIndex() >= knownFrom;
        for (Checkpoint checkpoint : request.checkpoints()) {
            long id = checkpoint.leaseId();
            if (checkpoint.remainingSeconds() <= 0) {
                leases.renewed(id, index);
                drop(id);
            } else if (isOfThisTerm && leases.isUnchangedSince(id, request.seenIndex())) {
                current.put(id, checkpoint.remainingSeconds());
                store.put(Bucket.META, key(id), text(checkpoint.remainingSeconds()));
            }
        }
        return isOfThisTerm;
    }

    synchronized void drop(long id) {
        inherited.remove(id);
        if (current.remove(id) != null) {
            store.delete(Bucket.META, key(id));
        }
    }

    void endBatch() {
        if (!current.isEmpty() && validAt != index) {
            validAt = index;
            store.put(Bucket.META, VALID_AT, text(index));
        } else if (current.isEmpty() && validAt != 0) {
            validAt = 0;
            store.delete(Bucket.META, VALID_AT);
        }
    }

    /** Thread-safe. */
    synchronized Map<Long, Long> inheritedBy(long leaderTerm) {
        return leaderTerm == term ? new TreeMap<>(inherited) : Map.of();
    }

    private static Bytes key(long id) {
        return Bytes.utf8(PREFIX + id);
    }

    private static Bytes text(long number) {
        return Bytes.utf8(Long.toString(number));
    }
}
