package dev.akkad.it.rude;

import static dev.akkad.it.cluster.EtcdClient.bytes;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DefragmentResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.health.HealthCheckResponse;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderResponse;
import dev.akkad.machine.wire.pb.v3lockpb.LockResponse;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.stream.Stream;

/** The methods that the clients call, and their requests. */
final class Api {
    static final Method<PutResponse> PUT = method("etcdserverpb.KV/Put", PutResponse.getDefaultInstance());
    static final Method<RangeResponse> RANGE = method("etcdserverpb.KV/Range", RangeResponse.getDefaultInstance());
    static final Method<TxnResponse> TXN = method("etcdserverpb.KV/Txn", TxnResponse.getDefaultInstance());
    static final Method<DeleteRangeResponse> DELETE =
            method("etcdserverpb.KV/DeleteRange", DeleteRangeResponse.getDefaultInstance());
    static final Method<CompactionResponse> COMPACT =
            method("etcdserverpb.KV/Compact", CompactionResponse.getDefaultInstance());
    static final Method<WatchResponse> WATCH = method("etcdserverpb.Watch/Watch", WatchResponse.getDefaultInstance());
    static final Method<LeaseGrantResponse> GRANT =
            method("etcdserverpb.Lease/LeaseGrant", LeaseGrantResponse.getDefaultInstance());
    static final Method<LeaseRevokeResponse> REVOKE =
            method("etcdserverpb.Lease/LeaseRevoke", LeaseRevokeResponse.getDefaultInstance());
    static final Method<LeaseKeepAliveResponse> KEEP_ALIVE =
            method("etcdserverpb.Lease/LeaseKeepAlive", LeaseKeepAliveResponse.getDefaultInstance());
    static final Method<SnapshotResponse> SNAPSHOT =
            method("etcdserverpb.Maintenance/Snapshot", SnapshotResponse.getDefaultInstance());
    static final Method<DefragmentResponse> DEFRAGMENT =
            method("etcdserverpb.Maintenance/Defragment", DefragmentResponse.getDefaultInstance());
    static final Method<AuthenticateResponse> LOGIN =
            method("etcdserverpb.Auth/Authenticate", AuthenticateResponse.getDefaultInstance());
    static final Method<LockResponse> LOCK = method("v3lockpb.Lock/Lock", LockResponse.getDefaultInstance());
    static final Method<LeaderResponse> OBSERVE =
            method("v3electionpb.Election/Observe", LeaderResponse.getDefaultInstance());
    static final Method<HealthCheckResponse> HEALTH =
            method("grpc.health.v1.Health/Check", HealthCheckResponse.getDefaultInstance());

    static final AuthenticateRequest ROOT = AuthenticateRequest.newBuilder()
            .setName("root")
            .setPassword("secret")
            .build();

    private Api() {}

    /** @param empty an empty response */
    record Method<A extends MessageLite>(A empty, MethodDescriptor<MessageLite, A> descriptor) {
        String name() {
            return Objects.requireNonNull(descriptor.getBareMethodName());
        }

        /** Delivers an empty response in place of each one that is longer than any refusal, to spare the processor. */
        Method<A> skimmed() {
            MethodDescriptor.Marshaller<A> skimming = new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(A response) {
                    return descriptor.streamResponse(response);
                }

                @Override
                public A parse(InputStream response) {
                    try {
                        return response.available() > 400 ? empty : descriptor.parseResponse(response);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };
            return new Method<>(
                    empty,
                    descriptor.toBuilder(descriptor.getRequestMarshaller(), skimming)
                            .build());
        }
    }

    /** All are declared as streams, so that a client decides when it sends, reads and half-closes. */
    private static <A extends MessageLite> Method<A> method(String name, A empty) {
        MethodDescriptor.Marshaller<MessageLite> requests = ProtoLiteUtils.marshaller(empty);
        return new Method<>(
                empty,
                MethodDescriptor.newBuilder(requests, ProtoLiteUtils.marshaller(empty))
                        .setFullMethodName(name)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build());
    }

    static PutRequest put(String key, ByteString value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(value).build();
    }

    /** A transaction that puts the value under each key. */
    static TxnRequest putAll(Stream<String> keys, ByteString value) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        keys.forEach(key -> txn.addSuccessBuilder().setRequestPut(put(key, value)));
        return txn.build();
    }

    static ByteString value(int length) {
        return ByteString.copyFrom(new byte[length]);
    }

    static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    static RangeRequest.Builder list(String prefix) {
        return RangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(end(prefix));
    }

    static DeleteRangeRequest delete(String prefix) {
        return DeleteRangeRequest.newBuilder()
                .setKey(bytes(prefix))
                .setRangeEnd(end(prefix))
                .build();
    }

    static CompactionRequest compact(long revision) {
        return CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
    }

    /** @param revision 0 = from now on */
    static WatchRequest watch(String prefix, long revision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(bytes(prefix))
                        .setRangeEnd(end(prefix))
                        .setStartRevision(revision))
                .build();
    }

    /** @param id 0 = the member chooses */
    static LeaseGrantRequest grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build();
    }

    static LeaseKeepAliveRequest keepAlive(long lease) {
        return LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    }

    /** @param prefix ends with a slash */
    private static ByteString end(String prefix) {
        return bytes(prefix.substring(0, prefix.length() - 1) + "0");
    }
}
