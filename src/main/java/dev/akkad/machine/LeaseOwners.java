package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores which client each lease was granted to. Release 0.3.0 applies a grant without its owner, so members may differ
 * here. The records are therefore in {@link Bucket#META}, and stay out of hashes and snapshot files.
 */
final class LeaseOwners {
    private final MachineStore store;

    /** Their leases have ended under a release that knows no owners. They wait, because opening must not write. */
    private final List<Bytes> obsolete = new ArrayList<>();

    /** Gives the stored leases their owners. */
    LeaseOwners(MachineStore store, Leases leases) {
        this.store = store;
        store.scan(Bucket.META, (key, owner) -> {
            if (Lease.isOwnerKey(key) && !leases.setOwner(Lease.idInOwnerKey(key), owner.utf8())) {
                obsolete.add(key);
            }
            return true;
        });
    }

    void granted(long id, String owner) {
        deleteObsolete();
        if (!owner.isEmpty()) {
            store.put(Bucket.META, Lease.ownerKey(id), Bytes.utf8(owner));
        }
    }

    void revoked(long id) {
        store.delete(Bucket.META, Lease.ownerKey(id));
    }

    private void deleteObsolete() {
        obsolete.forEach(key -> store.delete(Bucket.META, key));
        obsolete.clear();
    }
}
