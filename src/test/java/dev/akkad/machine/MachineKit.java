package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Compare;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.machine.request.Response;
import java.util.List;

/** A machine over an in-memory store, and shorthands for requests. */
public final class MachineKit {
    public static final KeyRange ALL = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    public final MachineSettings settings;
    public MemoryStore store = new MemoryStore();
    public Machine machine;
    private long index;

    public MachineKit() {
        this(MachineSettings.DEFAULT);
    }

    public MachineKit(MachineSettings settings) {
        this.settings = settings;
        this.machine = Machine.open(store, settings);
    }

    public Applied apply(Request request) {
        Applied applied = machine.apply(++index, 1, request);
        machine.applied();
        return applied;
    }

    public Applied apply(Request request, ReadBudget room) {
        Applied applied = machine.apply(++index, 1, Principal.NOBODY, request, room);
        machine.applied();
        return applied;
    }

    public Response done(Request request) {
        Outcome outcome = apply(request).outcome();
        if (outcome instanceof Outcome.Done done) {
            return done.response();
        }
        throw new AssertionError(request + " gave " + outcome);
    }

    public EtcdError refused(Request request) {
        return error(apply(request).outcome());
    }

    public Response.Range range(KeyRange range) {
        return range(new Request.Range(range, 0, false, RangeOptions.DEFAULT));
    }

    public Response.Range range(KeyRange range, RangeOptions options) {
        return range(new Request.Range(range, 0, false, options));
    }

    public Response.Range range(Request.Range range) {
        return (Response.Range) ((Outcome.Done) machine.read(range)).response();
    }

    public void compactFully(long revision) {
        done(new Request.Compact(revision, true));
        compactFully();
    }

    void compactFully() {
        boolean more = true;
        while (more) {
            more = machine.compactSome(1, Long.MAX_VALUE);
        }
        machine.applied();
    }

    /** Crashes and opens what was sealed. */
    public void restart() {
        store = store.reopened();
        machine = Machine.open(store, settings);
        index = machine.appliedIndex();
    }

    public int hash() {
        return ((Response.Hash) ((Outcome.Done) machine.hash()).response()).hash();
    }

    Response.HashKv hashKv(long revision) {
        return (Response.HashKv) ((Outcome.Done) machine.hashKv(revision)).response();
    }

    public static EtcdError error(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return refused.error();
        }
        throw new AssertionError("not refused: " + outcome);
    }

    public static Bytes b(String text) {
        return Bytes.utf8(text);
    }

    public static KeyRange key(String key) {
        return KeyRange.single(b(key));
    }

    public static KeyRange keys(String from, String to) {
        return new KeyRange(b(from), b(to));
    }

    public static KeyRange onwards(String key) {
        return new KeyRange(b(key), KeyRange.OPEN_END);
    }

    public static Request.Put put(String key, String value) {
        return put(key, value, 0);
    }

    public static Request.Put put(String key, String value, long lease) {
        return new Request.Put(b(key), b(value), lease, false, false, false);
    }

    public static Request.DeleteRange delete(KeyRange range) {
        return new Request.DeleteRange(range, false);
    }

    public static Request.Range get(KeyRange range) {
        return get(range, 0);
    }

    public static Request.Range get(KeyRange range, long revision) {
        return new Request.Range(range, revision, false, RangeOptions.DEFAULT);
    }

    public static RangeOptions sorted(SortOrder order, SortTarget target, long limit) {
        return new RangeOptions(limit, order, target, false, false, RevisionFilter.NONE);
    }

    public static Request.Txn txn(List<Compare> compares, List<Request.Op> success, List<Request.Op> failure) {
        return new Request.Txn(compares, success, failure);
    }

    public static Request.Txn then(Request.Op... ops) {
        return new Request.Txn(List.of(), List.of(ops), List.of());
    }

    public static Compare compare(Compare.Target target, KeyRange range, Compare.Result result, long number) {
        return new Compare(result, target, range, number, Bytes.EMPTY);
    }

    public static Compare value(KeyRange range, Compare.Result result, String value) {
        return new Compare(result, Compare.Target.VALUE, range, 0, b(value));
    }

    public static List<String> keysOf(Response.Range range) {
        return range.kvs().stream().map(kv -> kv.key().utf8()).toList();
    }

    public static KeyValue kv(String key, long create, long mod, long version, String value, long lease) {
        return new KeyValue(b(key), create, mod, version, b(value), lease);
    }
}
