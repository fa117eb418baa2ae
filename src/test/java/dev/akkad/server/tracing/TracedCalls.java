package dev.akkad.server.tracing;

import com.google.protobuf.ByteString;
import dev.akkad.api.GrpcClient;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeStreamResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderResponse;
import io.etcd.jetcd.KV;

/** One call for each span that etcd names, and two that fail. */
final class TracedCalls {
    static final String SECRET = "never-in-a-span";

    private static final String KV = "etcdserverpb.KV/";
    private static final String LEASE = "etcdserverpb.Lease/";
    private static final ByteString KEY = ByteString.copyFromUtf8("a");
    private static final ByteString END = ByteString.copyFromUtf8("b");

    private static final ByteString VALUE = ByteString.copyFromUtf8(SECRET);

    private TracedCalls() {}

    static void make(GrpcClient client) throws InterruptedException {
        client.unary(
                LEASE + "LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build(),
                LeaseGrantResponse.getDefaultInstance());
        keys(client);
        streams(client);
        client.unary(
                LEASE + "LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(7).build(),
                LeaseRevokeResponse.getDefaultInstance());
        client.refusal(
                "etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword(SECRET)
                        .build(),
                AuthenticateResponse.getDefaultInstance());
        client.refusal(
                "v3electionpb.Election/Leader",
                LeaderRequest.newBuilder().setName(KEY).build(),
                LeaderResponse.getDefaultInstance());
    }

    static void put(GrpcClient client, ByteString key) {
        client.unary(
                KV + "Put",
                PutRequest.newBuilder().setKey(key).setValue(VALUE).build(),
                PutResponse.getDefaultInstance());
    }

    private static void keys(GrpcClient client) {
        put(client, KEY);
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(KEY)
                .setRangeEnd(END)
                .setRevision(2)
                .setLimit(50)
                .setKeysOnly(true)
                .build();
        client.unary(KV + "Range", range, RangeResponse.getDefaultInstance());
        client.unary(KV + "RangeStream", range, RangeStreamResponse.getDefaultInstance());
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestTxnBuilder().addSuccessBuilder().setRequestRange(range);
        client.unary(KV + "Txn", txn.build(), TxnResponse.getDefaultInstance());
        txn.clear().addFailureBuilder().setRequestRange(range);
        client.unary(KV + "Txn", txn.build(), TxnResponse.getDefaultInstance());
        txn.addCompareBuilder()
                .setKey(KEY)
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(VALUE);
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(END)
                .setValue(VALUE)
                .setLease(7);
        client.unary(KV + "Txn", txn.build(), TxnResponse.getDefaultInstance());
        client.unary(
                KV + "DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(KEY).setRangeEnd(END).build(),
                DeleteRangeResponse.getDefaultInstance());
        client.unary(
                KV + "Compact",
                CompactionRequest.newBuilder().setRevision(2).setPhysical(true).build(),
                CompactionResponse.getDefaultInstance());
    }

    private static void streams(GrpcClient client) throws InterruptedException {
        WatchRequest.Builder create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder()
                .setKey(KEY)
                .setRangeEnd(END)
                .setStartRevision(99)
                .setPrevKv(true);
        var watch = client.stream("etcdserverpb.Watch/Watch", create.build(), WatchResponse.getDefaultInstance());
        watch.send(create.build());
        watch.next();
        watch.cancel();
        LeaseKeepAliveRequest renew =
                LeaseKeepAliveRequest.newBuilder().setID(7).build();
        var renewals = client.stream(LEASE + "LeaseKeepAlive", renew, LeaseKeepAliveResponse.getDefaultInstance());
        renewals.send(renew);
        renewals.next();
        renewals.halfClose();
        renewals.end();
    }
}
