package dev.akkad.machine.kv;

import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.storage.CompactionHashes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serves requests that bypass the log, on any thread and concurrently with the writer.
 *
 * <p>A compaction may delete revisions during a read. It raises the retained revision before it deletes anything, so a
 * response is complete unless that has passed a revision which the request reads. Otherwise the read is retried.
 */
public final class Reads {
    /** Each retry takes another write and another compaction during one read, and long reads hold those back. */
    private static final int ATTEMPTS_MAX = 8;

    private final Keyspace keyspace;
    private final RangeReader ranges;
    private final Compares compares;
    private final CompactionHashes compactionHashes;

    public Reads(Keyspace keyspace, CompactionHashes compactionHashes) {
        this.keyspace = keyspace;
        this.compactionHashes = compactionHashes;
        this.ranges = new RangeReader(keyspace);
        this.compares = new Compares(keyspace);
    }

    public Outcome read(Request request, ReadBudget budget) {
        boolean continues =
                request instanceof Request.Range range && range.delivery().continues();
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            // Read in this order, so that current is never below compacted.
            long compacted = continues ? keyspace.retainedRevision() : keyspace.compactRevision();
            long current = keyspace.revision();
            Outcome outcome = attempt(request, current, compacted, budget);
            if (keyspace.retainedRevision() <= Math.max(compacted, oldestRead(request, current))) {
                return outcome;
            }
            budget.giveBack();
        }
        return new Outcome.Refused(EtcdError.TIMEOUT);
    }

    /** The lowest revision that a request may read while the newest is {@code current}. */
    public static long oldestRead(Request request, long current) {
        if (request instanceof Request.Txn txn) {
            return Stream.concat(txn.success().stream(), txn.failure().stream())
                    .mapToLong(op -> oldestRead(op, current))
                    .reduce(current, Math::min);
        }
        return request instanceof Request.Range range && range.revision() > 0
                ? Math.min(range.revision(), current)
                : current;
    }

    private Outcome attempt(Request request, long current, long compacted, ReadBudget budget) {
        if (request instanceof Request.Range range) {
            return ranges.read(range, current, compacted, budget);
        }
        if (request instanceof Request.Txn txn) {
            return readTxn(txn, current, compacted, budget);
        }
        throw new IllegalArgumentException("request: " + request + " (expected: one that only reads)");
    }

    private Outcome readTxn(Request.Txn txn, long current, long compacted, ReadBudget budget) {
        TxnPath path = TxnPath.choose(txn, compares, current);
        for (Request.Op op : path.ops()) {
            EtcdError error = op instanceof Request.Range range
                    ? KvApplier.checkRevision(range.revision(), current, compacted)
                    : EtcdError.KEY_NOT_FOUND;
            if (error != null) {
                return new Outcome.Refused(error);
            }
        }
        List<Response> responses = new ArrayList<>(path.ops().size());
        for (Request.Op op : path.ops()) {
            Outcome outcome = ranges.read((Request.Range) op, current, compacted, budget);
            if (!(outcome instanceof Outcome.Done done)) {
                return outcome;
            }
            responses.add(done.response());
        }
        return new Outcome.Done(new Response.Txn(current, path.succeeded(), responses));
    }

    /** @param revision 0 = current; a negative one hashes nothing and never counts as compacted */
    public Outcome hashKv(long revision) {
        KeyspaceHash kept = revision == 0 ? null : compactionHashes.find(revision);
        return kept != null ? hashed(keyspace.revision(), kept) : hashKvNow(revision);
    }

    public Outcome hashToCompare(long revision, long compactRevision) {
        KeyspaceHash kept = revision == 0 ? null : compactionHashes.find(revision);
        return kept != null && kept.compactRevision() == compactRevision
                ? hashed(keyspace.revision(), kept)
                : hashKvNow(revision);
    }

    private Outcome hashKvNow(long revision) {
        while (true) {
            long current = keyspace.revision();
            if (revision > current) {
                return new Outcome.Refused(EtcdError.FUTURE_REVISION);
            }
            KeyspaceHash hash = keyspace.hash(revision == 0 ? current : revision);
            if (hash != null) {
                return hashed(current, hash);
            }
            if (revision != 0) {
                return new Outcome.Refused(EtcdError.COMPACTED);
            }
        }
    }

    private static Outcome hashed(long current, KeyspaceHash hash) {
        return new Outcome.Done(new Response.HashKv(current, hash.hash(), hash.compactRevision(), hash.revision()));
    }
}
