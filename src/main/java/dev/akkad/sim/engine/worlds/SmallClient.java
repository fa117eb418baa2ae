package dev.akkad.sim.engine.worlds;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.base.Bytes;
import dev.akkad.embed.internal.Wire;
import dev.akkad.embed.sim.Etcd;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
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
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.raft.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@link Etcd} on the wire of one process. */
final class SmallClient implements Etcd {
    static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<Integer> UNKNOWN = Stream.of(
                    GrpcCode.CANCELLED,
                    GrpcCode.UNKNOWN,
                    GrpcCode.DEADLINE_EXCEEDED,
                    GrpcCode.INTERNAL,
                    GrpcCode.UNAVAILABLE)
            .map(GrpcCode::number)
            .collect(Collectors.toUnmodifiableSet());

    private final Guest process;

    @SuppressWarnings("ThreadLocalUsage") // one for each process; it goes with the world's threads
    private final ThreadLocal<Long> revision = ThreadLocal.withInitial(() -> 0L);

    SmallClient(Guest process) {
        this.process = process;
    }

    /** Whether a call that has ended with this code may have been done. */
    static boolean isUnknown(int code) {
        return UNKNOWN.contains(code);
    }

    static ByteString begin(String prefix) {
        return ByteString.copyFrom(KeyRange.prefixed(Bytes.utf8(prefix)).key().unsafeArray());
    }

    static ByteString end(String prefix) {
        return ByteString.copyFrom(KeyRange.prefixed(Bytes.utf8(prefix)).end().unsafeArray());
    }

    static Entry entry(KeyValue kv) {
        return new Entry(
                kv.getKey().toStringUtf8(),
                kv.getValue().toStringUtf8(),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion());
    }

    static <T> T parse(Parser<T> parser, byte[] message) {
        try {
            return parser.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a member has sent a message that is none", e);
        }
    }

    /** The first answer. */
    private <T> T call(String method, MessageLite request, Parser<T> parser) {
        CompletableFuture<Supplier<T>> outcome = new CompletableFuture<>();
        Wire.Call call = process.open(
                new Wire.Head("etcdserverpb." + method, Map.of(), TIMEOUT_NANOS, true), new Wire.Listener() {
                    @Override
                    public void onMessage(byte[] message) {
                        outcome.complete(() -> parse(parser, message));
                    }

                    @Override
                    public void onEnd(int code, String text) {
                        // Thrown on the caller's thread, so that it has the caller's line.
                        outcome.complete(() -> {
                            throw isUnknown(code) ? new UnknownOutcome(text) : new Refused(text);
                        });
                    }
                });
        call.send(request.toByteArray());
        call.halfClose();
        return outcome.join().get();
    }

    /** For what may be done twice. */
    private <T> T callUntilAnswered(String method, MessageLite request, Parser<T> parser) {
        while (true) {
            try {
                return call(method, request, parser);
            } catch (UnknownOutcome e) {
                process.sleep(RETRY_PAUSE);
            }
        }
    }

    private List<Entry> read(RangeRequest.Builder range) {
        RangeResponse found = callUntilAnswered("KV/Range", range.build(), RangeResponse.parser());
        revision.set(found.getHeader().getRevision());
        return found.getKvsList().stream().map(SmallClient::entry).toList();
    }

    @Override
    public @Nullable Entry get(String key) {
        List<Entry> found = read(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public List<Entry> list(String prefix) {
        return read(RangeRequest.newBuilder().setKey(begin(prefix)).setRangeEnd(end(prefix)));
    }

    @Override
    public long revision() {
        return revision.get();
    }

    private static PutRequest.Builder putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value));
    }

    private long put(PutRequest.Builder put) {
        revision.set(
                call("KV/Put", put.build(), PutResponse.parser()).getHeader().getRevision());
        return revision();
    }

    @Override
    public long put(String key, String value) {
        return put(putOf(key, value));
    }

    @Override
    public boolean putIf(String key, long at, String value) {
        return writeIf(key, at, RequestOp.newBuilder().setRequestPut(putOf(key, value)));
    }

    @Override
    public boolean deleteIf(String key, long at) {
        return writeIf(
                key,
                at,
                RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))));
    }

    private boolean writeIf(String key, long at, RequestOp.Builder write) {
        Compare.Builder stands = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(at);
        TxnResponse done = call(
                "KV/Txn",
                TxnRequest.newBuilder().addCompare(stands).addSuccess(write).build(),
                TxnResponse.parser());
        revision.set(done.getHeader().getRevision());
        return done.getSucceeded();
    }

    /** A lease whose grant was not answered has no keys, and runs out. */
    @Override
    public Lease lease(Duration ttl) {
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder()
                .setTTL(ttl.plusSeconds(1).minusNanos(1).toSeconds())
                .build();
        return new Granted(callUntilAnswered("Lease/LeaseGrant", grant, LeaseGrantResponse.parser())
                .getID());
    }

    @Override
    public Changes watch(String prefix, long from) {
        return SmallWatch.open(process, prefix, from);
    }

    private final class Granted implements Lease {
        private final long id;

        private Granted(long id) {
            this.id = id;
        }

        @Override
        public long put(String key, String value) {
            return SmallClient.this.put(putOf(key, value).setLease(id));
        }

        @Override
        public void keepAlive() {
            LeaseKeepAliveRequest renew =
                    LeaseKeepAliveRequest.newBuilder().setID(id).build();
            if (call("Lease/LeaseKeepAlive", renew, LeaseKeepAliveResponse.parser())
                            .getTTL()
                    <= 0) {
                throw new Refused(GrpcErrors.of(EtcdError.LEASE_NOT_FOUND).text());
            }
        }

        @Override
        public void close() {
            try {
                call(
                        "Lease/LeaseRevoke",
                        LeaseRevokeRequest.newBuilder().setID(id).build(),
                        LeaseRevokeResponse.parser());
            } catch (UnknownOutcome | Refused e) {
                // It has ended, or will.
            }
        }
    }
}
