package dev.akkad.sim.engine.worlds;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.CommittedHistory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares each answer to the user's program with the {@link CommittedHistory}, in whose terms it puts the call. */
final class AnswerCheck {
    private static final Comparator<ByteString> KEY_ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

    private final CommittedHistory<KeyValue> history;
    private final Consumer<String> violated;

    private final Set<Long> claimed = new HashSet<>();
    /** The highest revision that any answer has shown. */
    private long floor;

    /** @param changesAt what a revision changed; a deletion has version 0 */
    AnswerCheck(LongSupplier lastRevision, LongFunction<List<KeyValue>> changesAt, Consumer<String> violated) {
        this.history = new CommittedHistory<>(lastRevision, changesAt, AnswerCheck::asChange);
        this.violated = violated;
    }

    private static Action.Change asChange(KeyValue kv) {
        String key = latin1(kv.getKey());
        return kv.getVersion() == 0 ? new Action.Delete(key) : new Action.Put(key, latin1(kv.getValue()));
    }

    /** The history's keys are texts. With one character for each byte, they keep their order. */
    static String latin1(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    CommittedHistory<KeyValue> history() {
        return history;
    }

    /** Call it when a call begins. */
    OfCall ofCall(String method) {
        return new OfCall(method);
    }

    /** Checks the answers of one call. Of a stream with several watches, it follows the first. */
    final class OfCall {
        private final String method;
        /** What a linearizable answer must not be older than. */
        private final long floorAtCall = floor;

        private long watchId;
        /** The first revision that the watch has not delivered; 0 until it is created. */
        private long next;

        private OfCall(String method) {
            this.method = method;
        }

        void answered(@Nullable Message request, @Nullable Message response) {
            if (request == null || response == null) {
                return;
            }
            if (!(request instanceof WatchRequest watch
                    ? continues(watch.getCreateRequest(), (WatchResponse) response)
                    : fits(request, response, floorAtCall))) {
                violated.accept("a program that " + Messages.asked(method, request) + " is told \""
                        + Messages.answered(response) + "\", against the committed history");
            }
        }

        private boolean continues(WatchCreateRequest watch, WatchResponse response) {
            if (response.getCreated() && next == 0) {
                watchId = response.getWatchId();
                next = watch.getStartRevision() > 0
                        ? watch.getStartRevision()
                        : response.getHeader().getRevision() + 1;
            }
            List<KeyValue> events =
                    response.getEventsList().stream().map(Event::getKv).toList();
            if (events.isEmpty()
                    || response.getWatchId() != watchId
                    || watch.getFragment()
                    || watch.getKey().isEmpty()) {
                return events.stream()
                        .allMatch(kv -> history.changesAt(kv.getModRevision()).contains(kv));
            }
            long from = next;
            next = events.get(events.size() - 1).getModRevision() + 1;
            return events.equals(LongStream.range(from, next)
                    .mapToObj(history::changesAt)
                    .flatMap(List::stream)
                    .filter(kv -> covers(watch.getKey(), watch.getRangeEnd(), kv.getKey()))
                    .filter(kv -> !watch.getFiltersList()
                            .contains(
                                    kv.getVersion() == 0
                                            ? WatchCreateRequest.FilterType.NODELETE
                                            : WatchCreateRequest.FilterType.NOPUT))
                    .toList());
        }
    }

    private boolean fits(Message request, Message response, long floorAtCall) {
        if (request instanceof RangeRequest range && response instanceof RangeResponse found) {
            long revision = found.getHeader().getRevision();
            return (range.getSerializable() || isFresh(revision, floorAtCall)) && shows(range, found, revision);
        }
        long made = Messages.made(response);
        if (request instanceof TxnRequest txn
                && response instanceof TxnResponse done
                && !takesItsBranches(
                        txn, done, made > 0 ? made - 1 : done.getHeader().getRevision())) {
            return false;
        }
        if (made > 0) {
            return isFresh(made, floorAtCall + 1) && claimed.add(made) && couldHaveMade(request, made);
        }
        if (request instanceof TxnRequest txn && response instanceof TxnResponse done) {
            long revision = done.getHeader().getRevision();
            var ops = done.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            boolean mayBeStale = Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                    .allMatch(op -> op.getRequestRange().getSerializable());
            return (mayBeStale || isFresh(revision, floorAtCall))
                    && history.changesNothing(writes(txn, revision), revision)
                    && IntStream.range(0, ops.size())
                            .filter(i -> ops.get(i).hasRequestRange())
                            .allMatch(i -> shows(
                                    ops.get(i).getRequestRange(),
                                    done.getResponses(i).getResponseRange(),
                                    revision));
        }
        if (request instanceof DeleteRangeRequest delete && response instanceof DeleteRangeResponse none) {
            long revision = none.getHeader().getRevision();
            return isFresh(revision, floorAtCall) && history.changesNothing(writes(delete, revision), revision);
        }
        return true;
    }

    private boolean holdsAt(TxnRequest txn, long revision) {
        return txn.getCompareList().stream().allMatch(compare -> {
            List<KeyValue> found = state(compare.getKey(), compare.getRangeEnd(), revision);
            // What is absent has zeros, and no value.
            return found.isEmpty()
                    ? compare.getTarget() != Compare.CompareTarget.VALUE
                            && holds(compare, KeyValue.getDefaultInstance())
                    : found.stream().allMatch(kv -> holds(compare, kv));
        });
    }

    private static boolean holds(Compare compare, KeyValue kv) {
        int order = switch (compare.getTarget()) {
            case VERSION -> Long.compare(kv.getVersion(), compare.getVersion());
            case CREATE -> Long.compare(kv.getCreateRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(kv.getModRevision(), compare.getModRevision());
            case VALUE -> KEY_ORDER.compare(kv.getValue(), compare.getValue());
            case LEASE -> Long.compare(kv.getLease(), compare.getLease());
            case UNRECOGNIZED -> 0;
        };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
            case UNRECOGNIZED -> true;
        };
    }

    private boolean isFresh(long revision, long least) {
        floor = Math.max(floor, revision);
        return revision >= least && revision <= history.lastRevision();
    }

    private boolean shows(RangeRequest range, RangeResponse found, long current) {
        List<KeyValue> all =
                state(range.getKey(), range.getRangeEnd(), range.getRevision() > 0 ? range.getRevision() : current);
        Set<KeyValue> expected = all.stream()
                .map(kv -> range.getKeysOnly()
                        ? kv.toBuilder().clearValue().clearLease().build()
                        : kv)
                .collect(Collectors.toSet());
        boolean isWhole = range.getLimit() == 0
                && !range.getCountOnly()
                && range.getMinModRevision() == 0
                && range.getMaxModRevision() == 0
                && range.getMinCreateRevision() == 0
                && range.getMaxCreateRevision() == 0;
        return found.getCount() == all.size()
                && (!isWhole || found.getKvsCount() == all.size())
                && found.getKvsList().stream()
                        .allMatch(kv -> expected.contains(
                                range.getKeysOnly()
                                        ? kv.toBuilder().clearLease().build()
                                        : kv));
    }

    private List<KeyValue> state(ByteString key, ByteString end, long revision) {
        String to = end.isEmpty() ? latin1(key) + '\0' : latin1(end);
        return history.range(latin1(key), end.equals(TO_THE_END) ? null : to, revision);
    }

    static boolean covers(ByteString key, ByteString end, ByteString asked) {
        return end.isEmpty()
                ? key.equals(asked)
                : KEY_ORDER.compare(asked, key) >= 0 && (end.equals(TO_THE_END) || KEY_ORDER.compare(asked, end) < 0);
    }

    /** Whether the response reports the branch that each condition chooses, with an answer to each of its requests. */
    private boolean takesItsBranches(TxnRequest txn, TxnResponse done, long before) {
        var ops = done.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
        return done.getSucceeded() == holdsAt(txn, before)
                && ops.size() == done.getResponsesCount()
                && IntStream.range(0, ops.size())
                        .filter(i -> ops.get(i).hasRequestTxn())
                        .allMatch(i -> takesItsBranches(
                                ops.get(i).getRequestTxn(), done.getResponses(i).getResponseTxn(), before));
    }

    private boolean couldHaveMade(Message request, long revision) {
        return history.couldHaveMade(writes(request, revision - 1), revision);
    }

    /** Returns the puts and the deletes of single keys that the request comes to, on the keys of that revision. */
    private List<Action.Change> writes(Message request, long revision) {
        List<Action.Change> writes = new ArrayList<>();
        addWrites(request, revision, writes);
        return writes;
    }

    /** As in etcd, nested transactions too choose their branches before anything is changed. */
    private void addWrites(Message request, long revision, List<Action.Change> writes) {
        if (request instanceof TxnRequest txn) {
            var ops = holdsAt(txn, revision) ? txn.getSuccessList() : txn.getFailureList();
            ops.forEach(op -> addWrites(Messages.inner(op), revision, writes));
        } else if (request instanceof PutRequest put) {
            String key = latin1(put.getKey());
            boolean keepsValue = put.getIgnoreValue() && !writes.contains(new Action.Delete(key));
            KeyValue kept = keepsValue ? history.get(key, revision) : null;
            writes.add(new Action.Put(key, latin1(kept == null ? put.getValue() : kept.getValue())));
        } else if (request instanceof DeleteRangeRequest delete) {
            SortedSet<String> keys = new TreeSet<>();
            state(delete.getKey(), delete.getRangeEnd(), revision).forEach(kv -> keys.add(latin1(kv.getKey())));
            // It also deletes what its own transaction has put.
            writes.stream()
                    .map(Action.Change::key)
                    .filter(key -> covers(
                            delete.getKey(),
                            delete.getRangeEnd(),
                            ByteString.copyFrom(key, StandardCharsets.ISO_8859_1)))
                    .forEach(keys::add);
            keys.forEach(key -> writes.add(new Action.Delete(key)));
        }
    }

    /** The first revision after this one that the request could have made and that no answer accounts for; 0 = none. */
    long unclaimedAfter(long revision, Message request) {
        return LongStream.rangeClosed(revision + 1, history.lastRevision())
                .filter(each -> !claimed.contains(each) && couldHaveMade(request, each))
                .findFirst()
                .orElse(0);
    }
}
