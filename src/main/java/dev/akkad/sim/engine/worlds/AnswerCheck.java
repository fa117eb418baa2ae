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
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares each answer to the user's program with the committed history at its revision. */
final class AnswerCheck {
    private static final Comparator<ByteString> KEY_ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

    private final LongSupplier lastRevision;
    private final LongFunction<List<KeyValue>> changesAt;
    private final Consumer<String> violated;

    private final NavigableMap<ByteString, NavigableMap<Long, KeyValue>> history = new TreeMap<>(KEY_ORDER);
    private final Set<Long> claimed = new HashSet<>();
    private long known = 1;
    /** The highest revision that any answer has shown. */
    private long floor;

    /** @param changesAt what a revision changed; a deletion has version 0 */
    AnswerCheck(LongSupplier lastRevision, LongFunction<List<KeyValue>> changesAt, Consumer<String> violated) {
        this.lastRevision = lastRevision;
        this.changesAt = changesAt;
        this.violated = violated;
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
            catchUp();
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
                        .allMatch(kv -> changesAt.apply(kv.getModRevision()).contains(kv));
            }
            long from = next;
            next = events.get(events.size() - 1).getModRevision() + 1;
            return events.equals(LongStream.range(from, next)
                    .mapToObj(changesAt)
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

    private void catchUp() {
        for (; known < lastRevision.getAsLong(); known++) {
            for (KeyValue change : changesAt.apply(known + 1)) {
                history.computeIfAbsent(change.getKey(), key -> new TreeMap<>()).put(known + 1, change);
            }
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
                && done.getSucceeded()
                        != holdsAt(txn, made > 0 ? made - 1 : done.getHeader().getRevision())) {
            return false;
        }
        if (made > 0) {
            return isFresh(made, floorAtCall + 1)
                    && claimed.add(made)
                    && couldHaveMade(request, made)
                    && putsAreAt(request, response, made);
        }
        if (request instanceof TxnRequest txn && response instanceof TxnResponse done) {
            var ops = done.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            boolean mayBeStale = Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                    .allMatch(op -> op.getRequestRange().getSerializable());
            return (mayBeStale || isFresh(done.getHeader().getRevision(), floorAtCall))
                    && ops.size() == done.getResponsesCount()
                    && IntStream.range(0, ops.size())
                            .filter(i -> ops.get(i).hasRequestRange())
                            .allMatch(i -> shows(
                                    ops.get(i).getRequestRange(),
                                    done.getResponses(i).getResponseRange(),
                                    done.getHeader().getRevision()));
        }
        if (request instanceof DeleteRangeRequest delete && response instanceof DeleteRangeResponse none) {
            long revision = none.getHeader().getRevision();
            return isFresh(revision, floorAtCall)
                    && state(delete.getKey(), delete.getRangeEnd(), revision).isEmpty();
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
        return revision >= least && revision <= known;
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
        return history.tailMap(key, true).entrySet().stream()
                .takeWhile(versions -> covers(key, end, versions.getKey()))
                .flatMap(versions -> Stream.ofNullable(versions.getValue().floorEntry(revision)))
                .map(Map.Entry::getValue)
                .filter(kv -> kv.getVersion() > 0)
                .toList();
    }

    static boolean covers(ByteString key, ByteString end, ByteString asked) {
        return end.isEmpty()
                ? key.equals(asked)
                : KEY_ORDER.compare(asked, key) >= 0 && (end.equals(TO_THE_END) || KEY_ORDER.compare(asked, end) < 0);
    }

    private boolean putsAreAt(Message request, Message response, long revision) {
        if (request instanceof TxnRequest txn && response instanceof TxnResponse done) {
            var ops = done.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            return ops.size() == done.getResponsesCount()
                    && IntStream.range(0, ops.size())
                            .allMatch(i -> putsAreAt(
                                    Messages.inner(ops.get(i)),
                                    done.getResponses(i).getResponseTxn(),
                                    revision));
        }
        return !(request instanceof PutRequest)
                || changesAt.apply(revision).stream().anyMatch(change -> makes(request, change));
    }

    /** Whether the request asks for every change of that revision. */
    private boolean couldHaveMade(@Nullable Message request, long revision) {
        return changesAt.apply(revision).stream()
                .allMatch(change -> Messages.writes(request).anyMatch(write -> makes(write, change)));
    }

    private static boolean makes(Message write, KeyValue change) {
        if (write instanceof DeleteRangeRequest delete) {
            return change.getVersion() == 0 && covers(delete.getKey(), delete.getRangeEnd(), change.getKey());
        }
        return write instanceof PutRequest put
                && change.getVersion() > 0
                && put.getKey().equals(change.getKey())
                && (put.getIgnoreValue() || put.getValue().equals(change.getValue()));
    }

    /** None for revision 0. */
    List<KeyValue> changesAt(long revision) {
        return revision == 0 ? List.of() : changesAt.apply(revision);
    }

    Stream<KeyValue> changesAfter(long revision) {
        return LongStream.rangeClosed(revision + 1, lastRevision.getAsLong())
                .mapToObj(changesAt)
                .flatMap(List::stream);
    }

    /** The key's next change. */
    @Nullable
    KeyValue after(ByteString key, long revision) {
        Map.Entry<Long, KeyValue> next = versions(key).higherEntry(revision);
        return next == null ? null : next.getValue();
    }

    /** The key's last put up to that revision, if any. */
    List<KeyValue> lastPut(ByteString key, long revision) {
        return versions(key).headMap(revision, true).descendingMap().values().stream()
                .filter(kv -> kv.getVersion() > 0)
                .limit(1)
                .toList();
    }

    private NavigableMap<Long, KeyValue> versions(ByteString key) {
        catchUp();
        return history.getOrDefault(key, Collections.emptyNavigableMap());
    }

    /** The first revision after this one that the request could have made and that no answer accounts for; 0 = none. */
    long unclaimedAfter(long revision, @Nullable Message request) {
        return LongStream.rangeClosed(revision + 1, lastRevision.getAsLong())
                .filter(each -> !claimed.contains(each) && couldHaveMade(request, each))
                .findFirst()
                .orElse(0);
    }
}
