package dev.akkad.machine.kv;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Op;
import dev.akkad.machine.request.Response;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies puts, deletes and transactions to the keyspace. Runs on the applying thread. */
public final class KvApplier {
    private final Keyspace keyspace;
    private final Leases leases;
    private final RangeReader ranges;
    private final Compares compares;

    private ReadBudget budget = ReadBudget.ENDLESS;
    private boolean isOverBudget;

    public KvApplier(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
        this.ranges = new RangeReader(keyspace);
        this.compares = new Compares(keyspace);
    }

    /** Sets the memory budget for the response to the next request. */
    public void setBudget(ReadBudget next) {
        budget = next;
        isOverBudget = false;
    }

    private Outcome done(Response response) {
        return isOverBudget ? new Outcome.Refused(EtcdError.DONE_WITHOUT_ANSWER) : new Outcome.Done(response);
    }

    /** Reserves memory for a key-value. Once that fails, the whole response is abandoned and nothing more is read. */
    private boolean reserve(KeyValue kv) {
        if (!budget.take(kv)) {
            abandonResponse();
        }
        return !isOverBudget;
    }

    private void abandonResponse() {
        isOverBudget = true;
        budget = ReadBudget.NOBODY;
    }

    private Response.Range emptyRange() {
        return new Response.Range(keyspace.writeRevision(), List.of(), false, 0);
    }

    public Outcome put(Request.Put put) {
        EtcdError error = checkPut(put);
        return error == null ? done(execute(put)) : new Outcome.Refused(error);
    }

    public Outcome deleteRange(Request.DeleteRange delete) {
        return done(execute(delete));
    }

    @SuppressWarnings("ReferenceEquality")
    public Outcome range(Request.Range range) {
        return budget == ReadBudget.NOBODY
                ? done(emptyRange())
                : ranges.read(range, keyspace.writeRevision(), keyspace.compactRevision(), budget);
    }

    public Outcome txn(Request.Txn txn) {
        TxnPath path = TxnPath.choose(txn, compares, keyspace.writeRevision());
        EtcdError error = checkOps(path);
        if (error != null) {
            return new Outcome.Refused(error);
        }
        List<Response> responses = execute(path);
        return done(new Response.Txn(keyspace.writeRevision(), path.succeeded(), responses));
    }

    /** Deletes live keys in the order given. */
    public void delete(Iterable<Bytes> keys) {
        keys.forEach(this::delete);
    }

    private void delete(Bytes key) {
        keyspace.delete(key);
        leases.detach(key);
    }

    // Checks against the state before the request, so that a transaction is applied completely or not at all.

    private @Nullable EtcdError checkLease(Request.Put put) {
        return put.lease() != 0 && !leases.contains(put.lease()) ? EtcdError.LEASE_NOT_FOUND : null;
    }

    private @Nullable EtcdError checkKey(Request.Put put) {
        boolean needsKey = put.ignoreValue() || put.ignoreLease();
        return needsKey && find(put.key()) == null ? EtcdError.KEY_NOT_FOUND : null;
    }

    private @Nullable EtcdError checkPut(Request.Put put) {
        EtcdError error = checkLease(put);
        return error == null ? checkKey(put) : error;
    }

    private @Nullable EtcdError checkOp(Op op) {
        if (op instanceof Request.Put put) {
            return checkPut(put);
        }
        if (op instanceof Request.Range range) {
            return checkRevision(range.revision(), keyspace.writeRevision(), keyspace.compactRevision());
        }
        return op instanceof Request.Missing ? EtcdError.KEY_NOT_FOUND : null;
    }

    private @Nullable EtcdError checkOps(TxnPath path) {
        for (int i = 0; i < path.ops().size(); i++) {
            TxnPath nested = path.nested().get(i);
            EtcdError error = nested == null ? checkOp(path.ops().get(i)) : checkOps(nested);
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** Inside a transaction only 0 means latest; any other revision, even a negative one, must be within history. */
    static @Nullable EtcdError checkRevision(long revision, long current, long compacted) {
        if (revision > current) {
            return EtcdError.FUTURE_REVISION;
        }
        return revision != 0 && revision < compacted ? EtcdError.COMPACTED : null;
    }

    // Effects.

    private List<Response> execute(TxnPath path) {
        List<Response> responses = new ArrayList<>(path.ops().size());
        for (int i = 0; i < path.ops().size(); i++) {
            TxnPath nested = path.nested().get(i);
            responses.add(
                    nested == null
                            ? execute(path.ops().get(i))
                            : new Response.Txn(0, nested.succeeded(), execute(nested)));
        }
        return responses;
    }

    private Response execute(Op op) {
        if (op instanceof Request.Put put) {
            return execute(put);
        }
        if (op instanceof Request.DeleteRange delete) {
            return execute(delete);
        }
        if (op instanceof Request.Range range) {
            return execute(range);
        }
        throw new AssertionError("cannot execute a validated op: " + op);
    }

    @SuppressWarnings("ReferenceEquality")
    private Response execute(Request.Range range) {
        if (budget != ReadBudget.NOBODY && range(range) instanceof Outcome.Done done) {
            return done.response();
        }
        if (budget != ReadBudget.NOBODY) {
            abandonResponse(); // the revision was validated, so the budget was exceeded
        }
        return emptyRange();
    }

    @SuppressWarnings("ReferenceEquality")
    private Response.Put execute(Request.Put put) {
        boolean wantsPrevKv = put.prevKv() && budget != ReadBudget.NOBODY;
        boolean needsBefore = wantsPrevKv || put.ignoreValue();
        KeyValue before = needsBefore ? keyspace.get(put.key(), keyspace.writeRevision()) : null;
        Bytes value = put.ignoreValue() && before != null ? before.value() : put.value();
        long lease = put.ignoreLease() ? leases.leaseOf(put.key()) : put.lease();
        KeyValue kv = keyspace.put(put.key(), value, lease);
        leases.attach(kv.key(), lease);
        boolean returnsPrevKv = wantsPrevKv && before != null && reserve(before);
        return new Response.Put(keyspace.writeRevision(), returnsPrevKv ? before : null);
    }

    @SuppressWarnings("ReferenceEquality")
    private Response.DeleteRange execute(Request.DeleteRange delete) {
        long at = keyspace.writeRevision();
        KeyRange range = delete.range();
        long deletedBefore = keyspace.deletes();
        List<KeyValue> before = new ArrayList<>();
        keyspace.visit(range, at, version -> {
            if (delete.prevKv() && budget != ReadBudget.NOBODY) {
                KeyValue kv = loaded(version);
                if (reserve(kv)) {
                    before.add(kv);
                }
            }
            delete(version.key()); // a scan tolerates changes, and all keys at once might not fit the heap
            return true;
        });
        return new Response.DeleteRange(keyspace.writeRevision(), keyspace.deletes() - deletedBefore, before);
    }

    private KeyValue loaded(KeyVersion version) {
        KeyValue kv = keyspace.load(version);
        if (kv == null) {
            throw new AssertionError("the newest version " + version + " is missing in the store");
        }
        return kv;
    }

    private @Nullable KeyVersion find(Bytes key) {
        return keyspace.find(key, keyspace.writeRevision());
    }
}
