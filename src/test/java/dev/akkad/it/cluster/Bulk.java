package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Writes in bulk through one member's client port: many calls in flight, every response checked. */
public final class Bulk implements AutoCloseable {
    private static final int UNDER_WAY_MAX = 512;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ManagedChannel channel;
    private final Metadata headers = new Metadata();
    private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /** @param endpoint {@code host:port} */
    public Bulk(String endpoint, String user, String password) {
        this(endpoint);
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        headers.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                AuthGrpc.newBlockingStub(channel).authenticate(login).getToken());
    }

    /** @param endpoint {@code host:port} */
    public Bulk(String endpoint) {
        channel = NettyChannelBuilder.forTarget("dns:///" + endpoint)
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .usePlaintext()
                .disableRetry()
                .build();
    }

    /** Sends one put, as soon as there is room for it. */
    public void put(String key, ByteString value) {
        put(key, value, 0);
    }

    public void put(String key, ByteString value, long lease) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .setLease(lease)
                .build();
        room.acquireUninterruptibly();
        ListenableFuture<?> answer = KVGrpc.newFutureStub(channel)
                .withDeadlineAfter(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .put(request);
        Futures.addCallback(answer, new Answered(), MoreExecutors.directExecutor());
    }

    /** Puts empty values in one transaction, and waits for it. */
    public void putAll(List<String> keys) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        keys.forEach(key -> txn.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8(key)));
        KVGrpc.newBlockingStub(channel).txn(txn.build());
    }

    /** Waits for all responses, requires that all succeeded, and returns the current revision. */
    public long await() {
        try {
            assertThat(room.tryAcquire(UNDER_WAY_MAX, PATIENCE.toMillis(), TimeUnit.MILLISECONDS))
                    .as("all puts are answered")
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        room.release(UNDER_WAY_MAX);
        assertThat(failure.get()).isNull();
        return KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("no such key"))
                        .build())
                .getHeader()
                .getRevision();
    }

    public long grant(long ttlSeconds) {
        return LeaseGrpc.newBlockingStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build())
                .getID();
    }

    public void delete(String from, String to) {
        KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(from))
                        .setRangeEnd(ByteString.copyFromUtf8(to))
                        .build());
    }

    public void compact(long at) {
        KVGrpc.newBlockingStub(channel)
                .compact(CompactionRequest.newBuilder().setRevision(at).build());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private final class Answered implements FutureCallback<Object> {
        @Override
        public void onSuccess(Object response) {
            room.release();
        }

        @Override
        public void onFailure(Throwable thrown) {
            failure.compareAndSet(null, thrown);
            room.release();
        }
    }
}
