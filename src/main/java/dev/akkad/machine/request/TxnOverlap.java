package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.base.KeyUnion;
import dev.akkad.machine.mvcc.KeyRange;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects transactions that would write a key twice.
 *
 * <p>For each list of ops it collects the deletes, then the nested transactions in order, then the puts, and checks
 * each put against what was collected before. This reproduces etcd's slightly asymmetric rule: a nested put is accepted
 * before a sibling's delete, but rejected after it.
 */
final class TxnOverlap {
    private final Set<Bytes> puts = new HashSet<>();
    private final KeyUnion deletes = new KeyUnion();
    private boolean overlaps;

    private TxnOverlap() {}

    static Optional<EtcdError> check(Request.Txn txn) {
        boolean overlaps = of(txn.success()).overlaps || of(txn.failure()).overlaps;
        return overlaps ? Optional.of(EtcdError.DUPLICATE_KEY) : Optional.empty();
    }

    private static TxnOverlap of(List<Request.Op> ops) {
        TxnOverlap level = new TxnOverlap();
        for (Request.Op op : ops) {
            if (op instanceof Request.DeleteRange delete) {
                level.addDelete(delete.range());
            }
        }
        for (Request.Op op : ops) {
            if (op instanceof Request.Txn nested && !level.overlaps) {
                level.addNested(of(nested.success()), of(nested.failure()));
            }
        }
        for (Request.Op op : ops) {
            if (op instanceof Request.Put put && !level.overlaps) {
                level.addPut(put.key());
            }
        }
        return level;
    }

    private void addNested(TxnOverlap success, TxnOverlap failure) {
        overlaps = success.overlaps || failure.overlaps || clashesWithAny(success.puts) || clashesWithAny(failure.puts);
        if (overlaps) {
            return;
        }
        // Only one of the two branches runs: a key may be in both.
        puts.addAll(success.puts);
        puts.addAll(failure.puts);
        deletes.addAll(success.deletes);
        deletes.addAll(failure.deletes);
    }

    /** As in etcd, the end is taken literally: an open-ended delete counts as empty here. */
    private void addDelete(KeyRange range) {
        deletes.add(range.key(), range.isSingle() ? range.key().successor() : range.end());
    }

    private void addPut(Bytes key) {
        overlaps = clashes(key);
        puts.add(key);
    }

    private boolean clashesWithAny(Set<Bytes> keys) {
        for (Bytes key : keys) {
            if (clashes(key)) {
                return true;
            }
        }
        return false;
    }

    private boolean clashes(Bytes key) {
        return puts.contains(key) || deletes.contains(key);
    }
}
