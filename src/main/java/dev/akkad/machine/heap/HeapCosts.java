package dev.akkad.machine.heap;

import dev.akkad.base.Bytes;
import dev.akkad.base.PrefixCoded;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.mvcc.IndexSize;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.VersionVisitor;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import java.util.List;
import java.util.function.ToLongFunction;

/** What requests would add to the {@link HeapAccount} at most, in the present state. Any thread may ask. */
public final class HeapCosts {
    /** A key's first overwrite, which makes its history an object. */
    static final int PUT_BYTES = 128;

    /** A tombstone in its table, in the index, and on its way to the store. Its key is counted apart. */
    private static final int TOMBSTONE_BYTES = 36;

    /** The store packs tombstones in blocks of about this size, each of which begins with a whole key. */
    private static final int BLOCK_BYTES = 16 << 10;

    private final Keyspace keyspace;
    private final IndexSize index;

    HeapCosts(Keyspace keyspace, IndexSize index) {
        this.keyspace = keyspace;
        this.index = index;
    }

    /** Without its deletes; 0 if it adds nothing else. */
    public long ofGrowth(Request request) {
        if (request instanceof Request.Put put) {
            return ofPut(put);
        }
        if (request instanceof Request.LeaseGrant) {
            return HeapAccount.OWNED_LEASE_BYTES;
        }
        if (request instanceof AuthRequest change) {
            return ofAccounts(change);
        }
        if (request instanceof Request.Alarm alarm) {
            return alarm.action() == Request.Alarm.Action.ACTIVATE ? HeapAccount.ALARM_BYTES : 0;
        }
        long leases = request instanceof StandbyRequest.Replay replay
                ? replay.leases().size()
                : 0;
        return HeapAccount.LEASE_BYTES * leases + ofOperations(request, this::ofGrowth);
    }

    private static long ofAccounts(AuthRequest change) {
        if (change instanceof AuthRequest.UserAdd add) {
            return HeapAccount.weigh(
                    add.name(), new User(add.name(), add.hash(), List.of(), add.noPassword()).encode());
        }
        if (change instanceof AuthRequest.RoleAdd add) {
            return HeapAccount.weigh(add.name(), new Role(add.name(), List.of()).encode());
        }
        if (change instanceof AuthRequest.TenantAdd add) {
            return 3 * HeapAccount.weigh(add.name(), add.prefix()); // It may come with a user and a role.
        }
        if (change instanceof AuthRequest.UserGrantRole grant) {
            return HeapAccount.weigh("", Bytes.utf8(grant.role()));
        }
        return change instanceof AuthRequest.RoleGrantPermission grant
                ? HeapAccount.weigh("", new Role("", List.of(grant.permission())).encode())
                : 0;
    }

    /** A put that keeps its value is a small request, but the store holds a copy of that value until it is written. */
    private long ofPut(Request.Put put) {
        KeyVersion kept = put.ignoreValue() ? keyspace.find(put.key(), keyspace.revision()) : null;
        long copies = put.lease() == 0 ? 1 : 3;
        return PUT_BYTES + copies * put.key().length() + (kept == null ? 0 : keyspace.storedLength(kept));
    }

    /**
     * Of its deletes. A lease's revocation is paid for when its keys are attached.
     *
     * @param bytesMax counting stops above it
     */
    public long ofDeletes(Request request, long bytesMax) {
        if (request instanceof Request.DeleteRange delete) {
            Tombstones tombstones = new Tombstones(bytesMax);
            keyspace.visit(delete.range(), keyspace.revision(), tombstones);
            return tombstones.bytes;
        }
        long[] counted = {0};
        // Both branches share the bound, so that many ranges take no longer to count than two.
        return ofOperations(request, op -> {
            long bytes = counted[0] > 2 * bytesMax ? bytesMax + 1 : ofDeletes(op, bytesMax);
            counted[0] += bytes;
            return bytes;
        });
    }

    private static final class Tombstones implements VersionVisitor {
        private final long bytesMax;
        private Bytes last = Bytes.EMPTY;
        private long bytes;

        Tombstones(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean visit(KeyVersion version) {
            long shared = PrefixCoded.sharedBytes(last, version.key());
            long suffix = version.key().length() - shared;
            bytes += TOMBSTONE_BYTES + suffix + shared * Math.min(suffix + Long.BYTES, BLOCK_BYTES) / BLOCK_BYTES;
            last = version.key();
            return bytes <= bytesMax;
        }
    }

    /** Of deleting every key, without a scan. Tombstones share prefixes as the index does. */
    public long ofDeletingAll() {
        long suffixBytes = index.treeBytes() - IndexSize.PACKED_KEY_BYTES * keyspace.indexedKeys();
        return TOMBSTONE_BYTES * keyspace.liveKeys() + Math.max(0, suffixBytes);
    }

    /** Of the deletes that no compaction has freed yet. */
    public long ofPastDeletes() {
        return TOMBSTONE_BYTES * Math.max(0, keyspace.indexedKeys() - keyspace.liveKeys());
    }

    /** Whether some of those can be compacted only after a further write. */
    public boolean needsWrite() {
        return keyspace.endsWithDelete();
    }

    private static long ofOperations(Request request, ToLongFunction<Request> cost) {
        if (request instanceof Request.Txn txn) {
            return Math.max(sum(txn.success(), cost), sum(txn.failure(), cost));
        }
        return request instanceof StandbyRequest.Replay replay
                ? replay.revisions().stream()
                        .mapToLong(revision -> sum(revision.ops(), cost))
                        .sum()
                : 0;
    }

    private static long sum(List<Request.Op> ops, ToLongFunction<Request> cost) {
        long bytes = 0;
        for (Request.Op op : ops) {
            bytes += cost.applyAsLong(op);
        }
        return bytes;
    }
}
