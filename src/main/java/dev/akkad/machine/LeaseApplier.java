package dev.akkad.machine;

import dev.akkad.machine.kv.KvApplier;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.storage.HashedStore;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.ArrayList;
import java.util.List;

/** Grants and revokes leases, and keeps them in the store. */
final class LeaseApplier {
    private final HashedStore store;
    private final Keyspace keyspace;
    private final Leases leases;
    private final KvApplier kv;
    private final LeaseCheckpoints checkpoints;
    private final LeaseOwners owners;
    private List<LeaseChange> changes = new ArrayList<>();

    LeaseApplier(HashedStore store, Keyspace keyspace, Leases leases, KvApplier kv, LeaseCheckpoints checkpoints) {
        this.store = store;
        this.keyspace = keyspace;
        this.leases = leases;
        this.kv = kv;
        this.checkpoints = checkpoints;
        this.owners = new LeaseOwners(store.store(), leases);
    }

    Outcome grant(Request.LeaseGrant grant) {
        if (grant.ttlSeconds() > Leases.TTL_SECONDS_MAX) {
            return new Outcome.Refused(EtcdError.LEASE_TTL_TOO_LARGE);
        }
        if (leases.contains(grant.id())) {
            return new Outcome.Refused(EtcdError.LEASE_EXISTS);
        }
        Lease lease = new Lease(grant.id(), grant.ttlSeconds(), 0);
        leases.grant(lease, checkpoints.index(), grant.owner());
        owners.granted(lease.id(), grant.owner());
        store.put(Bucket.LEASE, lease.key(), lease.encode());
        changes.add(new LeaseChange.Granted(lease));
        return new Outcome.Done(new Response.LeaseGrant(keyspace.writeRevision(), lease.id(), lease.ttlSeconds()));
    }

    /** Deletes the keys of the lease in key order, all in one revision. */
    Outcome revoke(Request.LeaseRevoke revoke) {
        Lease lease = leases.find(revoke.id());
        if (lease == null) {
            return new Outcome.Refused(EtcdError.LEASE_NOT_FOUND);
        }
        kv.delete(leases.keys(lease.id()));
        leases.revoke(lease.id());
        owners.revoked(lease.id());
        checkpoints.drop(lease.id());
        store.delete(Bucket.LEASE, lease.key());
        changes.add(new LeaseChange.Revoked(lease.id()));
        return new Outcome.Done(new Response.LeaseRevoke(keyspace.writeRevision()));
    }

    /** Grants a lease of a standby's source, or corrects its TTL; see {@link StandbyRequest.Replay}. */
    void copy(Request.LeaseGrant source) {
        Lease known = leases.find(source.id());
        long ttl = source.ttlSeconds();
        if (known == null) {
            grant(ttl > 0 ? source : new Request.LeaseGrant(source.id(), StandbyRequest.Replay.UNKNOWN_TTL_SECONDS));
        } else if (ttl > 0 && ttl != known.ttlSeconds()) {
            Lease lease = new Lease(source.id(), ttl, 0);
            leases.replace(lease);
            store.put(Bucket.LEASE, lease.key(), lease.encode());
            changes.add(new LeaseChange.Revoked(lease.id()));
            changes.add(new LeaseChange.Granted(lease));
        }
    }

    /** Never makes a revision. */
    void revokeIfUnused(long id) {
        if (leases.keys(id).isEmpty()) {
            revoke(new Request.LeaseRevoke(id));
        }
    }

    /** Treats every lease as renewed now. */
    void dropCheckpoints() {
        for (Lease lease : leases.all()) {
            leases.renewed(lease.id(), checkpoints.index());
            checkpoints.drop(lease.id());
        }
    }

    Outcome checkpoint(Request.LeaseCheckpoint request) {
        return checkpoints.apply(request)
                ? new Outcome.Done(new Response.Done(keyspace.writeRevision()))
                : new Outcome.Refused(EtcdError.LEADER_CHANGED);
    }

    /** Returns and clears the changes since the last call. */
    List<LeaseChange> drainChanges() {
        if (changes.isEmpty()) {
            return List.of();
        }
        List<LeaseChange> drained = List.copyOf(changes);
        changes = new ArrayList<>();
        return drained;
    }
}
