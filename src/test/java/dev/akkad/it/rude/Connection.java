package dev.akkad.it.rude;

import com.google.protobuf.MessageLite;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.health.HealthCheckRequest;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One connection to one member, without retries. A call that does not read receives no more than 64 KiB. */
final class Connection implements AutoCloseable {
    private static final int WINDOW_BYTES = 65_535;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel channel;
    private final Outcomes outcomes;
    private volatile String token;
    private volatile boolean isClosed;
    private @Nullable CompletableFuture<Status> greeting;

    /**
     * @param from the client's own address
     * @param token "" = none
     */
    Connection(ClusterMember member, String from, String token, Outcomes outcomes) {
        this.token = token;
        this.outcomes = outcomes;
        InetSocketAddress port = new InetSocketAddress(InetAddress.getLoopbackAddress(), member.clientPort());
        this.channel = NettyChannelBuilder.forAddress(port)
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(from, 0);
                    }
                })
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /**
     * Whether the member has answered a first call. Until then it may close the connection, if it has many new ones or
     * the machine is slow, so that call's failure is not judged and the call is made again.
     */
    boolean isEstablished() {
        if (greeting == null || greeting.isDone() && !greeting.join().isOk()) {
            channel.resetConnectBackoff();
            greeting = open(Api.HEALTH, new Outcomes())
                    .read()
                    .send(HealthCheckRequest.getDefaultInstance())
                    .halfClose()
                    .end();
        }
        return greeting.isDone() && greeting.join().isOk();
    }

    void use(String newToken) {
        token = newToken;
    }

    /** Sends only the headers. */
    <A extends MessageLite> Call<A> open(Api.Method<A> method) {
        return open(method, outcomes);
    }

    private <A extends MessageLite> Call<A> open(Api.Method<A> method, Outcomes judge) {
        ClientCall<MessageLite, A> started = channel.newCall(method.descriptor(), CallOptions.DEFAULT);
        Call<A> call = new Call<>(this, method, started, judge);
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(TOKEN, token);
        }
        started.start(call, headers);
        return call;
    }

    /** A call with one request and one response. */
    <A extends MessageLite> CompletableFuture<Answer<A>> ask(Api.Method<A> method, MessageLite request) {
        AtomicReference<@Nullable A> response = new AtomicReference<>();
        return open(method)
                .wholeIf(() -> response.get() != null)
                .read(response::set)
                .send(request)
                .halfClose()
                .end()
                .thenApply(status -> new Answer<>(status, Optional.ofNullable(status.isOk() ? response.get() : null)));
    }

    /** @param response empty if the call failed */
    record Answer<A>(Status status, Optional<A> response) {
        boolean is(EtcdError error) {
            return error.text().equals(status.getDescription());
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        channel.shutdownNow();
    }
}
