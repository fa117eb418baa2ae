package dev.akkad.tools.follow;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.follow.Target.BusyException;
import dev.akkad.tools.print.Prefixes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds a request that makes the events of one revision, in their order. Usually that is an operation for each. But a
 * small request may have deleted a million keys, so a large revision is condensed against the keys before it.
 */
final class Translator {
    private static final int BYTES_MAX = 1 << 20;
    private static final int PAGE_KEYS = 200;
    /** A revision with more ranges is taken for the revocation of a lease, if it can be one. */
    private static final int RANGES_MAX = EtcdTransactions.OPS_MAX;

    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /** The target, just before the revision. */
    interface Before {
        RangeResponse range(RangeRequest.Builder request) throws RpcException, BusyException, InterruptedException;

        /** Empty if the target lacks the memory to list them. */
        List<ByteString> keysOf(long lease) throws RpcException, BusyException, InterruptedException;
    }

    private final List<Event> events;
    private final Before before;
    private final ReplayedRevision.Builder request = ReplayedRevision.newBuilder();
    private final List<Integer> puts;

    private Translator(List<Event> events, Before before) {
        this.events = events;
        this.before = before;
        this.puts =
                IntStream.range(0, events.size()).filter(this::isPut).boxed().toList();
    }

    /** Whether {@link #literal} will do. */
    static boolean isPlain(List<Event> events, int opsMax) {
        return events.size() == 1
                || events.size() <= opsMax
                        && events.stream().mapToLong(Event::getSerializedSize).sum() <= BYTES_MAX
                        && events.stream().map(event -> event.getKv().getKey()).allMatch(new HashSet<>()::add);
    }

    static ReplayedRevision literal(List<Event> events) {
        ReplayedRevision.Builder request = ReplayedRevision.newBuilder();
        for (Event event : events) {
            request.addOps(
                    event.getType() == Event.EventType.PUT
                            ? RequestOp.newBuilder().setRequestPut(put(event.getKv()))
                            : RequestOp.newBuilder()
                                    .setRequestDeleteRange(range(event.getKv().getKey(), ByteString.EMPTY)));
        }
        return request.build();
    }

    static ReplayedRevision condensed(List<Event> events, Before before)
            throws RpcException, BusyException, InterruptedException {
        return new Translator(events, before).condense();
    }

    private ReplayedRevision condense() throws RpcException, BusyException, InterruptedException {
        boolean hasLargeValues = puts.stream()
                        .mapToLong(at -> events.get(at).getSerializedSize())
                        .sum()
                > BYTES_MAX;
        int at = 0;
        while (at < events.size()) {
            long lease = request.getOpsCount() == RANGES_MAX ? revokedLease() : 0;
            if (lease != 0) {
                return ReplayedRevision.newBuilder().setRevokedLease(lease).build();
            }
            if (isPut(at)) {
                addPut(events.get(at++).getKv(), hasLargeValues);
            } else {
                at = addDeletes(at);
            }
        }
        return request.build();
    }

    private void addPut(KeyValue kv, boolean mayIgnoreValue) throws RpcException, BusyException, InterruptedException {
        PutRequest.Builder put = put(kv);
        if (mayIgnoreValue && kv.getVersion() > 1 && get(kv.getKey()).getValue().equals(kv.getValue())) {
            put.clearValue().setIgnoreValue(true);
        }
        request.addOpsBuilder().setRequestPut(put);
    }

    /** Adds the longest range that makes the events from {@code from} on; returns the index after them. */
    private int addDeletes(int from) throws RpcException, BusyException, InterruptedException {
        int end = endOfAscendingDeletes(from);
        DeleteRangeRequest openEnded = range(key(from), Prefixes.ALL);
        if (isPutLater(between(from, end), from) && count(openEnded, from) == end - from) {
            request.addOpsBuilder().setRequestDeleteRange(openEnded); // etcd lets only such a range be put again
            return end;
        }
        int fits = from + 1;
        int fails = end + 1;
        // Doubles the length until it fails, then bisects: etcd counts key by key.
        while (fails - fits > 1) {
            int next = fails > end ? Math.min(end, fits + (fits - from)) : (fits + fails) >>> 1;
            DeleteRangeRequest range = between(from, next);
            if (!isPutLater(range, from) && count(range, from) == next - from) {
                fits = next;
            } else {
                fails = next;
            }
        }
        request.addOpsBuilder().setRequestDeleteRange(between(from, fits));
        return fits;
    }

    private int endOfAscendingDeletes(int from) {
        int end = from + 1;
        while (end < events.size() && !isPut(end) && ORDER.compare(key(end - 1), key(end)) < 0) {
            end++;
        }
        return end;
    }

    private boolean isPutLater(DeleteRangeRequest range, int after) {
        return puts.stream().anyMatch(at -> at > after && covers(range, key(at)));
    }

    /** The live keys of a range after the first events of this revision. */
    private long count(DeleteRangeRequest range, int eventsDone)
            throws RpcException, BusyException, InterruptedException {
        long count = before.range(RangeRequest.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setCountOnly(true))
                .getCount();
        for (int at = 0; at < eventsDone; at++) {
            if (covers(range, key(at))) {
                count += !isPut(at) ? -1 : events.get(at).getKv().getVersion() == 1 ? 1 : 0;
            }
        }
        return count;
    }

    /** The lease whose keys are exactly those that the revision deletes, in order; 0 = none. */
    private long revokedLease() throws RpcException, BusyException, InterruptedException {
        long lease = puts.isEmpty() ? get(key(0)).getLease() : 0;
        boolean matches = lease != 0
                && keysOf(lease).stream()
                        .sorted(ORDER)
                        .toList()
                        .equals(events.stream()
                                .map(event -> event.getKv().getKey())
                                .toList());
        return matches ? lease : 0;
    }

    /** If the target cannot list them, all its keys are read: only whole key-values name their lease. */
    private List<ByteString> keysOf(long lease) throws RpcException, BusyException, InterruptedException {
        List<ByteString> keys = new ArrayList<>(before.keysOf(lease));
        RangeRequest.Builder next = RangeRequest.newBuilder()
                .setKey(Prefixes.ALL)
                .setRangeEnd(Prefixes.ALL)
                .setLimit(PAGE_KEYS);
        for (boolean more = keys.isEmpty(); more; ) {
            RangeResponse page = before.range(next);
            page.getKvsList().stream().filter(kv -> kv.getLease() == lease).forEach(kv -> keys.add(kv.getKey()));
            next.setKey(page.getKvs(page.getKvsCount() - 1).getKey().concat(Prefixes.ALL));
            more = page.getMore();
        }
        return keys;
    }

    private KeyValue get(ByteString key) throws RpcException, BusyException, InterruptedException {
        RangeResponse found = before.range(RangeRequest.newBuilder().setKey(key));
        return found.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : found.getKvs(0);
    }

    private boolean isPut(int at) {
        return events.get(at).getType() == Event.EventType.PUT;
    }

    private ByteString key(int at) {
        return events.get(at).getKv().getKey();
    }

    private DeleteRangeRequest between(int from, int end) {
        return range(
                key(from), end == from + 1 ? ByteString.EMPTY : key(end - 1).concat(Prefixes.ALL));
    }

    private static DeleteRangeRequest range(ByteString key, ByteString end) {
        return DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
    }

    private static PutRequest.Builder put(KeyValue kv) {
        return PutRequest.newBuilder()
                .setKey(kv.getKey())
                .setValue(kv.getValue())
                .setLease(kv.getLease());
    }

    static boolean covers(DeleteRangeRequest range, ByteString key) {
        ByteString end = range.getRangeEnd();
        return end.isEmpty()
                ? key.equals(range.getKey())
                : ORDER.compare(key, range.getKey()) >= 0 && (end.equals(Prefixes.ALL) || ORDER.compare(key, end) < 0);
    }
}
