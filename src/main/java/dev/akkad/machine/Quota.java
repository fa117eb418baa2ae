package dev.akkad.machine;

import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.storage.MachineStore;
import java.util.List;

/** This member's limit on the size of its store, and what a request may add to that, as etcd estimates it. */
public final class Quota {
    private static final long PUT_OVERHEAD_BYTES = 256;
    private static final long LEASE_BYTES = 64;

    private final long bytes;
    private final MachineStore store;

    /** @param bytes is 0 if there is no quota */
    Quota(long bytes, MachineStore store) {
        this.bytes = bytes;
        this.store = store;
    }

    /** Whether a request would grow the store beyond the quota: the proposer then raises NOSPACE and refuses. */
    public boolean isExceededBy(Request request) {
        long cost = cost(request);
        return bytes > 0 && cost > 0 && store.sizeBytes() + cost >= bytes;
    }

    /**
     * Whether a request would reach the last sixteenth of the quota, which tenants leave to the others. Compacted data
     * can take them there until they are reclaimed, and that must raise no alarm.
     */
    public boolean leavesNoMargin(Request request) {
        return bytes > 0 && store.sizeBytes() + cost(request) >= bytes - marginBytes();
    }

    /** Returns {@link Long#MAX_VALUE} if there is no quota. */
    public long marginBytes() {
        return bytes > 0 ? bytes / 16 : Long.MAX_VALUE;
    }

    /**
     * Whether the data in use have reached this member's own quota. It differs between members, so it decides no
     * outcome. Compacted data do not count: they are reclaimed in the background, also where nobody defragments.
     */
    public boolean isReached() {
        return bytes > 0 && store.sizeInUseBytes() >= bytes;
    }

    /** 0 = the request cannot make the store grow. */
    static long cost(Request request) {
        if (request instanceof Request.Put put) {
            return PUT_OVERHEAD_BYTES + put.key().length() + put.value().length();
        }
        if (request instanceof Request.Txn txn) {
            return Math.max(cost(txn.success()), cost(txn.failure()));
        }
        if (request instanceof StandbyRequest.Replay replay) {
            return LEASE_BYTES * replay.leases().size()
                    + replay.revisions().stream()
                            .mapToLong(revision -> cost(revision.ops()))
                            .sum();
        }
        return request instanceof Request.LeaseGrant ? LEASE_BYTES : 0;
    }

    private static long cost(List<Request.Op> branch) {
        long cost = 0;
        for (Request.Op op : branch) {
            cost += cost(op);
        }
        return cost;
    }
}
