package dev.akkad.sim.workload;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import dev.akkad.sim.invariants.Bounds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Converts the history checks' actions to a member's requests, and its responses to their results. */
public final class Requests {
    /** No key has this name. */
    private static final String NEVER = "never";

    private Requests() {}

    public static Request of(Action action) {
        return of(action, 0);
    }

    /** @param lease the lease that every put attaches its key to; 0 = none */
    public static Request of(Action action, long lease) {
        if (action instanceof Action.Read read) {
            return new Request.Range(range(read), read.revision(), read.serializable(), Request.RangeOptions.DEFAULT);
        }
        Action.Write write = (Action.Write) action;
        if (write.guards().isEmpty() && write.changes().size() == 1) {
            return op(write.changes().get(0), lease);
        }
        List<Request.Compare> compares =
                write.guards().stream().map(Requests::compare).toList();
        List<Request.Op> ops =
                write.changes().stream().map(change -> op(change, lease)).toList();
        return new Request.Txn(compares, ops, List.of());
    }

    /** One key is requested without a range end, as clients do: a member gives such reads to another reader. */
    private static KeyRange range(Action.Read read) {
        Bytes from = Bytes.utf8(read.from());
        return read.to().equals(read.from() + '\0') ? KeyRange.single(from) : new KeyRange(from, Bytes.utf8(read.to()));
    }

    /** Wraps the write in {@code depth} transactions, alternately in the success and the failure branch. */
    public static Request nested(Action.Write write, int depth) {
        Request.Op inner = (Request.Op) of(write);
        for (int i = 0; i < depth; i++) {
            inner = i % 2 == 0
                    ? new Request.Txn(List.of(), List.of(inner), List.of())
                    : new Request.Txn(List.of(compare(new Action.Guard(NEVER, 1))), List.of(), List.of(inner));
        }
        return inner;
    }

    /** Wraps the write in a transaction that also reads all keys as many times as one transaction may. */
    public static Request greedy(Action.Write write) {
        Request.Op list = (Request.Op) of(new Action.Read("k", "l", 0, false));
        List<Request.Op> ops = new ArrayList<>(List.of((Request.Op) of(write)));
        ops.addAll(Collections.nCopies(Bounds.TXN_OPS_MAX - 1 - write.changes().size(), list));
        return new Request.Txn(List.of(), ops, List.of());
    }

    /** The result of the innermost operation of a response nested {@code depth} transactions deep. */
    public static Result result(Response response, int depth) {
        Response inner = response;
        for (int i = 0; i < depth; i++) {
            inner = ((Response.Txn) inner).responses().get(0);
        }
        Result result = result(inner);
        return result instanceof Result.Wrote wrote
                ? new Result.Wrote(response.revision(), wrote.succeeded(), wrote.changed())
                : result;
    }

    public static Result result(Response response) {
        if (response instanceof Response.Range range) {
            return new Result.Found(
                    range.revision(),
                    range.kvs().stream().map(Requests::version).toList());
        }
        if (response instanceof Response.Txn txn) {
            boolean changed = txn.responses().stream().anyMatch(Requests::changed);
            return new Result.Wrote(txn.revision(), txn.succeeded(), changed);
        }
        return new Result.Wrote(response.revision(), true, changed(response));
    }

    private static Request.Op op(Action.Change change, long lease) {
        return change instanceof Action.Put put
                ? new Request.Put(Bytes.utf8(put.key()), Bytes.utf8(put.value()), lease, false, false, false)
                : new Request.DeleteRange(KeyRange.single(Bytes.utf8(change.key())), false);
    }

    private static Request.Compare compare(Action.Guard guard) {
        return new Request.Compare(
                Request.Compare.Result.EQUAL,
                Request.Compare.Target.MOD,
                KeyRange.single(Bytes.utf8(guard.key())),
                guard.modRevision(),
                Bytes.EMPTY);
    }

    private static boolean changed(Response response) {
        return response instanceof Response.Put
                || response instanceof Response.DeleteRange deletion && deletion.deleted() > 0;
    }

    private static Result.Version version(KeyValue kv) {
        return new Result.Version(
                kv.key().utf8(), kv.value().utf8(), kv.createRevision(), kv.modRevision(), kv.version());
    }
}
