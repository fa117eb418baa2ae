package dev.akkad.tools.follow;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.client.Rpcs.KvCalls;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Revisions that cannot be replayed event by event. */
final class AwkwardWrites {
    private AwkwardWrites() {}

    static void all(Subject subject) {
        // Put and then deleted; deleted and then put.
        subject.call(
                KvCalls.TXN,
                txn(Stream.of(nested(Stream.of(put("twice", 0))), nested(Stream.of(delete("twice", ""))))));
        subject.putMany("zz", 3);
        subject.call(KvCalls.TXN, txn(Stream.of(delete("zz", "\0"), put("zz1", 0), put("zz0", 0))));

        // More puts than one transaction may hold, and all deleted at once.
        subject.putMany("big/", 2000);
        subject.call(
                KvCalls.TXN,
                txn(IntStream.range(0, 60)
                        .mapToObj(i -> nested(IntStream.range(0, 60).mapToObj(j -> put("big/" + i + "/" + j, 0))))));
        subject.call(KvCalls.TXN, txn(Stream.of(put("after", 0), delete("big/", "big0"), put("a", 0))));

        // A lease whose keys alternate with others.
        long lease = subject.grant(600);
        for (int from = 0; from < 9000; from += 100) {
            subject.call(
                    KvCalls.TXN,
                    txn(IntStream.range(from, from + 100)
                            .mapToObj(i -> put("mixed/%04d".formatted(i), i % 2 * lease))));
        }
        subject.revoke(lease);
        subject.deletePrefix("mixed/");

        // A small request that rewrites more than a request may hold.
        IntStream.range(0, 3).forEach(i -> subject.put("large" + i, "v".repeat(1_000_000)));
        subject.call(
                KvCalls.TXN,
                txn(IntStream.range(0, 3)
                        .mapToObj(i -> RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("large" + i))
                                        .setIgnoreValue(true))
                                .build())));
    }

    static TxnRequest.Builder txn(Stream<RequestOp> ops) {
        return TxnRequest.newBuilder().addAllSuccess(ops.toList());
    }

    static RequestOp nested(Stream<RequestOp> ops) {
        return RequestOp.newBuilder().setRequestTxn(txn(ops)).build();
    }

    static RequestOp put(String key, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setLease(lease))
                .build();
    }

    static RequestOp delete(String key, String end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(end)))
                .build();
    }
}
