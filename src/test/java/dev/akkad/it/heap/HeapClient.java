package dev.akkad.it.heap;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The calls of the tests of the heap, on the keys under {@link #PREFIX}. It takes messages of any size. */
final class HeapClient implements AutoCloseable {
    static final String PREFIX = "/h/";
    static final ByteString FIRST = ByteString.copyFromUtf8(PREFIX);
    static final ByteString END = ByteString.copyFromUtf8("/h0");
    static final Duration LIMIT = Duration.ofMinutes(3);

    private final ManagedChannel channel;

    HeapClient(ClusterMember member) {
        channel = NettyChannelBuilder.forTarget("dns:///" + member.endpoint())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /** Gives the member this heap, and the flags that let it be filled quickly. */
    static ClusterMember withHeap(ClusterMember member, int mebibytes) {
        return member.environment("AKKAD_JAVA_OPTS", "-Xmx" + mebibytes + "m -XX:TieredStopAtLevel=1")
                .flags("--unsafe-no-fsync", "--max-txn-ops=1000", "--compaction-sleep-interval=1ms");
    }

    /** Returns false if the call is refused with this error. */
    static boolean passes(EtcdError refusal, Runnable call) {
        try {
            call.run();
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getDescription()).isEqualTo(refusal.text());
            return false;
        }
    }

    static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END);
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel).withWaitForReady();
    }

    void grant(long id, long ttlSeconds) {
        leases().leaseGrant(LeaseGrantRequest.newBuilder()
                .setID(id)
                .setTTL(ttlSeconds)
                .build());
    }

    /**
     * Makes the calls for the numbers from {@code first} to before {@code end} at once, and fails as any of them does.
     */
    void forLeases(long first, long end, BiFunction<LeaseGrpc.LeaseFutureStub, Long, ListenableFuture<?>> call) {
        var stub = LeaseGrpc.newFutureStub(channel).withWaitForReady();
        List<ListenableFuture<?>> calls = new ArrayList<>();
        LongStream.range(first, end).forEach(id -> calls.add(call.apply(stub, id)));
        Futures.getUnchecked(Futures.successfulAsList(calls));
        try {
            calls.forEach(Futures::getUnchecked);
        } catch (RuntimeException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    /** Puts keys of the same length, as many at a time as fit a request. */
    void fill(int first, int end, int valueBytes, long lease) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        int step = Math.max(1, Math.min(1000, 500_000 / (valueBytes + 100)));
        for (int from = first; from < end; from += step) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = from; i < Math.min(end, from + step); i++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX + "events/default/event-" + (10_000_000 + i)))
                        .setValue(value)
                        .setLease(lease);
            }
            kv().txn(txn.build());
        }
    }

    /** Returns at once. */
    ListenableFuture<?> putLater(String key, ByteString value) {
        return KVGrpc.newFutureStub(channel)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX + key))
                        .setValue(value)
                        .build());
    }

    long count() {
        return kv().range(all().setCountOnly(true).build()).getCount();
    }

    /** Puts a key outside the prefix, and returns the revision. */
    long touch() {
        return kv().put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("other"))
                        .build())
                .getHeader()
                .getRevision();
    }

    long revision() {
        return kv().range(RangeRequest.newBuilder().setKey(FIRST).build())
                .getHeader()
                .getRevision();
    }

    void compact(long revision) {
        kv().compact(CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build());
    }

    long deleteBefore(ByteString end) {
        return kv().deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(FIRST)
                        .setRangeEnd(end)
                        .build())
                .getDeleted();
    }

    /** Deletes all keys as the manual says: in parts that are not refused, each followed by a put and a compaction. */
    void empty(Runnable afterEachPart) {
        for (long left = count(); left > 0; left = count()) {
            ByteString[] end = {END};
            for (long keys = left / 2;
                    !passes(EtcdError.NO_HEAP_TO_DELETE, () -> deleteHoweverLong(end[0]));
                    keys /= 2) {
                assertThat(keys).as("keys in the next part").isPositive();
                end[0] = keyAfter(keys);
            }
            afterEachPart.run();
            compact(touch());
        }
    }

    /**
     * On a busy machine a large delete can outlast its request. It must take effect all the same, and is not repeated.
     */
    private void deleteHoweverLong(ByteString end) {
        try {
            deleteBefore(end);
        } catch (StatusRuntimeException e) {
            if (!EtcdError.TIMEOUT.text().equals(e.getStatus().getDescription())) {
                throw e;
            }
            RangeRequest rest = all().setRangeEnd(end)
                    .setCountOnly(true)
                    .setSerializable(true)
                    .build();
            Eventually.holds(
                    "the delete takes effect", LIMIT, () -> kv().range(rest).getCount() == 0);
        }
    }

    private ByteString keyAfter(long keys) {
        ByteString key = FIRST;
        for (long left = keys; left > 0; left -= 5000) {
            RangeResponse page = kv().range(all().setKey(key)
                    .setKeysOnly(true)
                    .setLimit(Math.min(left, 5000) + 1)
                    .build());
            key = page.getKvs(page.getKvsCount() - 1).getKey();
        }
        return key;
    }

    /** Opens one stream with so many equal watches, and waits until each is created or refused. */
    Deletes watch(WatchCreateRequest.Builder create, int watches) {
        Deletes seen = new Deletes();
        // jetcd's messages lack the field for fragments.
        var method = WatchGrpc.getWatchMethod().toBuilder(
                        ProtoUtils.marshaller(WatchRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(WatchResponse.getDefaultInstance()))
                .build();
        StreamObserver<WatchRequest> requests = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(method, CallOptions.DEFAULT.withWaitForReady()), seen);
        WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(create).build();
        IntStream.range(0, watches).forEach(i -> requests.onNext(request));
        Eventually.holds("the watches are answered", LIMIT, () -> seen.answered.get() == watches);
        return seen;
    }

    Deletes watchDeletes(boolean takesFragments) {
        return watch(
                WatchCreateRequest.newBuilder()
                        .setKey(FIRST)
                        .setRangeEnd(END)
                        .setPrevKv(true)
                        .setFragment(takesFragments),
                1);
    }

    /** Counts the deletes that come with their previous values. */
    static final class Deletes implements StreamObserver<WatchResponse> {
        final AtomicLong responses = new AtomicLong();
        final Set<String> problems = ConcurrentHashMap.newKeySet();
        private final AtomicLong answered = new AtomicLong();
        private final AtomicLong count = new AtomicLong();

        @Override
        public void onNext(WatchResponse response) {
            if (response.getCanceled()) {
                problems.add("compacted at " + response.getCompactRevision() + ", or: " + response.getCancelReason());
            }
            if (!response.getFragment()) {
                (response.getCreated() ? answered : responses).incrementAndGet();
            }
            count.addAndGet(response.getEventsList().stream()
                    .filter(event -> event.getType() == Event.EventType.DELETE
                            && event.getPrevKv().getKey().equals(event.getKv().getKey()))
                    .count());
        }

        @Override
        public void onError(Throwable failure) {
            problems.add(failure.toString());
        }

        @Override
        public void onCompleted() {
            problems.add("completed");
        }

        void await(long expected) {
            Eventually.holds(expected + " deletes arrive", LIMIT, () -> count.get() >= expected || !problems.isEmpty());
            assertThat(problems).isEmpty();
            assertThat(count).hasValue(expected);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
