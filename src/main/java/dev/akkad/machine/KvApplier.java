package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.lease.Leases;
import dev.akkad.machine.Request.Op;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.KeyVersion;
import dev.akkad.mvcc.Keyspace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out puts, deletes and transactions on the keyspace, as its one writer (semantics 4 and 5.2). */
final class KvApplier {
    private final Keyspace keyspace;
    private final Leases leases;
    private final RangeReader ranges;
    private final Compares compares;

    private ReadBudget room = ReadBudget.ENDLESS;
    private boolean isCut;

    KvApplier(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
        this.ranges = new RangeReader(keyspace);
        this.compares = new Compares(keyspace);
    }

    /** Whose memory the answer to what is applied next may take. */
    void answering(ReadBudget next) {
        room = next;
        isCut = false;
    }

    private Outcome done(Response response) {
        return isCut ? new Outcome.Refused(EtcdError.DONE_WITHOUT_ANSWER) : new Outcome.Done(response);
    }

    /** Whether the answer may take more. Once it may not, it is given up whole, and nothing more is read for it. */
    private boolean tells(KeyValue kv) {
        if (!room.take(ReadBudget.bytes(kv))) {
            cut();
        }
        return !isCut;
    }

    private void cut() {
        isCut = true;
        room = ReadBudget.NOBODY;
    }

    private Response.Range untold() {
        return new Response.Range(keyspace.writeRevision(), List.of(), false, 0);
    }

    Outcome put(Request.Put put) {
        EtcdError error = checkPut(put);
        return error == null ? done(execute(put)) : new Outcome.Refused(error);
    }

    Outcome deleteRange(Request.DeleteRange delete) {
        return done(execute(delete));
    }

    Outcome range(Request.Range range) {
        return room == ReadBudget.NOBODY ? done(untold()) : ranges.read(range, keyspace.writeRevision(), room);
    }

    Outcome txn(Request.Txn txn) {
        TxnPath path = TxnPath.choose(txn, compares, keyspace.writeRevision());
        EtcdError error = checkOps(path);
        if (error != null) {
            return new Outcome.Refused(error);
        }
        List<Response> responses = execute(path);
        return done(new Response.Txn(keyspace.writeRevision(), path.succeeded(), responses));
    }

    /** Deletes live keys in the order given. */
    void delete(List<Bytes> keys) {
        for (Bytes key : keys) {
            keyspace.delete(key);
            leases.detach(key);
        }
    }

    // Checks on the state before the request: a transaction takes effect as a whole or not at all.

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

    /** Inside a transaction only 0 means latest: any other revision must lie within history, negative ones too. */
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
        throw new AssertionError("an op that was checked cannot run: " + op);
    }

    private Response execute(Request.Range range) {
        if (room != ReadBudget.NOBODY && range(range) instanceof Outcome.Done done) {
            return done.response();
        }
        if (room != ReadBudget.NOBODY) {
            cut(); // its revision was checked: there was no room for it
        }
        return untold();
    }

    private Response.Put execute(Request.Put put) {
        boolean tellsBefore = put.prevKv() && room != ReadBudget.NOBODY;
        boolean needsBefore = tellsBefore || put.ignoreValue();
        KeyValue before = needsBefore ? keyspace.get(put.key(), keyspace.writeRevision()) : null;
        Bytes value = put.ignoreValue() && before != null ? before.value() : put.value();
        long lease = put.ignoreLease() ? leases.leaseOf(put.key()) : put.lease();
        KeyValue kv = keyspace.put(put.key(), value, lease);
        leases.attach(kv.key(), lease);
        boolean isTold = tellsBefore && before != null && tells(before);
        return new Response.Put(keyspace.writeRevision(), isTold ? before : null);
    }

    private Response.DeleteRange execute(Request.DeleteRange delete) {
        long at = keyspace.writeRevision();
        KeyRange range = delete.range();
        List<Bytes> keys = new ArrayList<>();
        List<KeyValue> before = new ArrayList<>();
        keyspace.visit(range, at, version -> {
            keys.add(version.key());
            if (delete.prevKv() && room != ReadBudget.NOBODY) {
                KeyValue kv = loaded(version);
                if (tells(kv)) {
                    before.add(kv);
                }
            }
            return true;
        });
        delete(keys);
        return new Response.DeleteRange(keyspace.writeRevision(), keys.size(), before);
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
