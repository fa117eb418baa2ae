package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Leases;
import java.util.List;
import java.util.Optional;

/** Stateless validation and classification of requests. */
public final class RequestRules {
    private RequestRules() {}

    public static Optional<EtcdError> validate(Request request, int maxTxnOps) {
        if (request instanceof Request.Txn txn) {
            Optional<EtcdError> error = checkTxn(txn, new Budget(maxTxnOps, Request.Txn.LEVELS_MAX));
            return error.isPresent() ? error : TxnOverlap.check(txn);
        }
        if (request instanceof Request.Op op) {
            return checkOp(op, new Budget(maxTxnOps, Request.Txn.LEVELS_MAX));
        }
        if (request instanceof Request.LeaseGrant grant && grant.ttlSeconds() > Leases.TTL_SECONDS_MAX) {
            return Optional.of(EtcdError.LEASE_TTL_TOO_LARGE);
        }
        return Optional.empty();
    }

    /** Whether a request changes nothing on either branch, so that it need not go through the log. */
    public static boolean isReadOnly(Request request) {
        return request instanceof Request.Range
                || request instanceof AuthRequest.Query
                || request instanceof StandbyRequest.Status
                || request instanceof Request.Txn txn && areRanges(txn.success()) && areRanges(txn.failure());
    }

    /** Whether a request may change keys, their history or leases. */
    public static boolean changesData(Request request) {
        return request instanceof Request.Put
                || request instanceof Request.DeleteRange
                || request instanceof Request.Txn txn && !isReadOnly(txn)
                || request instanceof Request.Compact
                || request instanceof Request.LeaseGrant
                || request instanceof Request.LeaseRevoke
                || request instanceof StandbyRequest.Replay
                || request instanceof StandbyRequest.CopyCompaction;
    }

    /**
     * Whether a read may be served from local state. A transaction without ops still evaluates its compares and has no
     * serializable flag, so it is linearizable.
     */
    public static boolean isSerializable(Request request) {
        if (request instanceof Request.Range range) {
            return range.serializable();
        }
        return request instanceof Request.Txn txn
                && isReadOnly(txn)
                && !(txn.success().isEmpty() && txn.failure().isEmpty())
                && areSerializable(txn.success())
                && areSerializable(txn.failure());
    }

    private static boolean areRanges(List<Request.Op> branch) {
        for (Request.Op op : branch) {
            if (!(op instanceof Request.Range)) {
                return false;
            }
        }
        return true;
    }

    private static boolean areSerializable(List<Request.Op> branch) {
        for (Request.Op op : branch) {
            if (!(op instanceof Request.Range range && range.serializable())) {
                return false;
            }
        }
        return true;
    }

    /** The ops and nesting levels still allowed at one level; nested transactions get the remainder. */
    private record Budget(int ops, int levels) {
        Budget below(int opsUsed) {
            return new Budget(ops - opsUsed, levels - 1);
        }
    }

    private static Optional<EtcdError> checkTxn(Request.Txn txn, Budget budget) {
        int ops = Math.max(
                txn.compares().size(),
                Math.max(txn.success().size(), txn.failure().size()));
        if (ops > budget.ops() || budget.levels() == 0) {
            return Optional.of(EtcdError.TOO_MANY_OPS);
        }
        for (Request.Compare compare : txn.compares()) {
            if (compare.range().key().isEmpty()) {
                return Optional.of(EtcdError.EMPTY_KEY);
            }
        }
        Optional<EtcdError> error = checkOps(txn.success(), budget.below(ops));
        return error.isPresent() ? error : checkOps(txn.failure(), budget.below(ops));
    }

    private static Optional<EtcdError> checkOps(List<Request.Op> branch, Budget budget) {
        for (Request.Op op : branch) {
            Optional<EtcdError> error = checkOp(op, budget);
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private static Optional<EtcdError> checkOp(Request.Op op, Budget budget) {
        if (op instanceof Request.Range range) {
            return checkKey(range.range().key());
        }
        if (op instanceof Request.Put put) {
            return checkPut(put);
        }
        if (op instanceof Request.DeleteRange delete) {
            return checkKey(delete.range().key());
        }
        return op instanceof Request.Txn txn ? checkTxn(txn, budget) : Optional.of(EtcdError.KEY_NOT_FOUND);
    }

    private static Optional<EtcdError> checkPut(Request.Put put) {
        if (put.key().isEmpty()) {
            return Optional.of(EtcdError.EMPTY_KEY);
        }
        if (put.ignoreValue() && !put.value().isEmpty()) {
            return Optional.of(EtcdError.VALUE_PROVIDED);
        }
        if (put.ignoreLease() && put.lease() != 0) {
            return Optional.of(EtcdError.LEASE_PROVIDED);
        }
        return Optional.empty();
    }

    private static Optional<EtcdError> checkKey(Bytes key) {
        return key.isEmpty() ? Optional.of(EtcdError.EMPTY_KEY) : Optional.empty();
    }
}
