package dev.akkad.machine.browse;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * Reads keys and leases for people. Any thread may use it; a compaction that overtakes a call makes its result
 * incomplete.
 */
public final class KeyBrowser {

    /** Beside its key; rounded up. */
    private static final long TOMBSTONE_BYTES = 120;

    private final Keyspace keyspace;
    private final Leases leases;

    public KeyBrowser(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
    }

    public long revision() {
        return keyspace.revision();
    }

    public long compactRevision() {
        return keyspace.compactRevision();
    }

    /** @param ranges the only keys to show: disjoint, in key order */
    public Folders folders(List<KeyRange> ranges, long revision, boolean includesDeleted) {
        return new Folders(keyspace, ranges, revision, includesDeleted);
    }

    public LeaseBrowser leases() {
        return new LeaseBrowser(keyspace, leases);
    }

    /** A key's last changes up to {@code revision}, newest first; a deletion has version 0. */
    public List<KeyVersion> history(Bytes key, long revision, int limit) {
        return keyspace.changes(key, revision, limit);
    }

    /** It visits every key under the prefix, so it belongs on a thread that may be busy for seconds. */
    public List<PrefixSizes.Row> sizes(PrefixSizes.Query query) {
        return PrefixSizes.of(keyspace, query);
    }

    /** Whether the key exists, and ends in a slash and the id of its own lease. */
    public boolean isSeat(Bytes key) {
        String text = key.utf8();
        try {
            long named = Long.parseLong(text.substring(text.lastIndexOf('/') + 1), 16);
            return named != 0 && leases.leaseOf(key) == named;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** At least what the tombstones of all keys would take on disk. */
    public long allTombstonesBytes() {
        return TOMBSTONE_BYTES * keyspace.liveKeys() + 2 * keyspace.liveBytes();
    }

    public static boolean mayDelete(Request request) {
        return request instanceof Request.Txn txn
                ? mayDelete(txn.success()) || mayDelete(txn.failure())
                : request instanceof Request.DeleteRange
                        || request instanceof Request.LeaseRevoke
                        || request instanceof StandbyRequest.Replay;
    }

    private static boolean mayDelete(List<Request.Op> branch) {
        for (Request.Op op : branch) {
            if (mayDelete(op)) {
                return true;
            }
        }
        return false;
    }

    /** What the tombstones of a request would take on disk now. Counting stops above {@code bytesMax}. */
    public long tombstoneBytes(Request request, long bytesMax) {
        if (request instanceof Request.DeleteRange delete) {
            long[] bytes = {0};
            keyspace.visit(
                    delete.range(), revision(), version -> (bytes[0] += tombstoneBytes(version.key())) <= bytesMax);
            return bytes[0];
        }
        if (request instanceof Request.Txn txn) {
            return Math.max(tombstoneBytes(txn.success(), bytesMax), tombstoneBytes(txn.failure(), bytesMax));
        }
        if (request instanceof StandbyRequest.Replay replay) {
            long bytes = 0;
            for (StandbyRequest.Replayed revision : replay.revisions()) {
                bytes += tombstoneBytes(revision.ops(), bytesMax - bytes);
                bytes += leaseTombstoneBytes(revision.revokedLease(), bytesMax - bytes);
            }
            return bytes;
        }
        return request instanceof Request.LeaseRevoke revoke ? leaseTombstoneBytes(revoke.id(), bytesMax) : 0;
    }

    private long leaseTombstoneBytes(long leaseId, long bytesMax) {
        Collection<Bytes> keys = leases.keys(leaseId);
        long bytes = TOMBSTONE_BYTES * keys.size();
        for (Iterator<Bytes> each = keys.iterator(); each.hasNext() && bytes <= bytesMax; ) {
            bytes += tombstoneBytes(each.next()) - TOMBSTONE_BYTES;
        }
        return bytes;
    }

    private long tombstoneBytes(List<Request.Op> branch, long bytesMax) {
        long bytes = 0;
        for (Request.Op op : branch) {
            bytes += tombstoneBytes(op, bytesMax - bytes);
        }
        return bytes;
    }

    /** A table holds the key twice: in the record, and in its index. */
    private static long tombstoneBytes(Bytes key) {
        return TOMBSTONE_BYTES + 2L * key.length();
    }
}
