package dev.akkad.bench;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.OneCall;
import dev.akkad.tools.client.Rpcs.KvCalls;
import java.util.List;

/** The keys that no benchmark writes. A compaction would erase their history too. */
final class OtherKeys {
    private static final RangeRequest ALL = count("\0", "\0");

    /** Everything around the objects of {@link MixRequests} and the numbered keys of {@link Template}. */
    private static final List<RangeRequest> OTHERS =
            List.of(count("\0", MixRequests.ROOT), count("bench-registry0", "bench/0"), count("bench/:", "\0"));

    private OtherKeys() {}

    private static RangeRequest count(String from, String end) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(from))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .setCountOnly(true)
                .build();
    }

    /** Also refuses a store whose keys have all been deleted, because its history is then all that is left of them. */
    static void requireNone(Connection connection, long secondsMax) throws BenchException, InterruptedException {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addSuccessBuilder().setRequestRange(ALL);
        OTHERS.forEach(range -> request.addSuccessBuilder().setRequestRange(range));
        var response = Futures.await(
                OneCall.make(connection, KvCalls.TXN, request.build()), secondsMax, "count the store's keys");
        List<RangeResponse> counts = response.getResponsesList().stream()
                .map(ResponseOp::getResponseRange)
                .toList();
        long others = counts.stream().skip(1).mapToLong(RangeResponse::getCount).sum();
        boolean wasEmptied =
                counts.get(0).getCount() == 0 && response.getHeader().getRevision() > 1;
        if (others > 0 || wasEmptied) {
            throw new BenchException("apiserver compacts the whole store, which would erase the history of "
                    + (wasEmptied ? "its deleted keys" : "other keys (it holds " + others + ")")
                    + "; use a new store, or pass --erase-history");
        }
    }

    /** Conditions that fail once there is such a key. A server would load all of them, so count them first. */
    static List<Compare> absent() {
        return OTHERS.stream()
                .map(range -> Compare.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setVersion(0)
                        .build())
                .toList();
    }
}
