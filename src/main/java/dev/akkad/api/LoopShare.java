package dev.akkad.api;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.GracefulClose;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.ListenAddress.Option;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.http.HttpPages;
import dev.akkad.api.http2.GrpcConnection;
import dev.akkad.api.http2.GrpcRouter;
import dev.akkad.api.port.PortLoop;
import dev.akkad.base.net.http.Connections;
import dev.akkad.base.net.http.HeadObserver;
import dev.akkad.base.net.http.Http1Connection;
import dev.akkad.base.net.http.Http2Codec;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.HttpLimits;
import dev.akkad.base.net.http.Shutdown;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One event loop's share of the client port: its connections, and the {@link Loop} of their calls. */
final class LoopShare {
    /** Of a request line, and of all headers. Tokens and metadata are the only long ones. */
    private static final int HEAD_BYTES_MAX = 256 << 10;

    /** Enough for one message of the default limit in flight per stream, and a few streams of them per connection. */
    private static final int STREAM_WINDOW_BYTES = 1 << 20;

    private static final int CONNECTION_WINDOW_BYTES = 8 << 20;

    /** A close sends GOAWAY and TLS's alert, but does not wait longer than this for a client that reads nothing. */
    private static final long CLOSE_MILLIS_MAX = 100;

    private final PortLoop thread;
    private final Loop loop;
    private final HttpLimits limits;
    private final HttpPages clientPages;
    private final HttpPages metricsPages;
    private final GrpcRouter router;
    private final HeldConnections held;

    /** Without those of the metrics addresses, which answer until the threads stop. */
    private final Set<Channel> clients = new LinkedHashSet<>();

    private boolean isShedding;
    private @Nullable Shutdown shutdown;

    /** Completes when the last client is gone. Null until the port closes. */
    private @Nullable CompletableFuture<Void> closed;

    LoopShare(PortLoop thread, Loop loop, MethodTable methods) {
        ApiSettings.Limits given = loop.settings().limits();
        this.thread = thread;
        this.loop = loop;
        this.limits = new HttpLimits(
                HEAD_BYTES_MAX,
                HEAD_BYTES_MAX,
                Math.min(given.concurrentStreamsMax(), Integer.MAX_VALUE),
                STREAM_WINDOW_BYTES,
                CONNECTION_WINDOW_BYTES,
                given.resetsMax());
        this.clientPages = HttpPages.forClients(loop, methods);
        this.metricsPages = HttpPages.forMetrics(loop);
        this.router = new GrpcRouter(loop, methods);
        this.held = new HeldConnections(loop);
        thread.repeat(loop.settings().electionTimeout().toMillis(), this::checkMember);
    }

    /**
     * A client takes turns between its connections. With one of two that cannot serve, it might never complete a read
     * and then a write. So the gRPC connections get a GOAWAY, and their successors are held.
     */
    private void checkMember() {
        loop.leaderGuard().check();
        boolean wasShedding = isShedding;
        isShedding = loop.member().holdClientsIfClaimLost();
        if (isShedding && !wasShedding) {
            Shutdown event = new Shutdown(CLOSE_MILLIS_MAX);
            List.copyOf(clients).stream()
                    .filter(connection -> connection.pipeline().get(GracefulClose.class) != null)
                    .forEach(connection -> connection.pipeline().fireUserEventTriggered(event));
        }
    }

    void serveClientHttp1(ListenAddress listen, Channel connection, HeadObserver observer) {
        Http1Connection.install(connection, limits, observer, pagesOf(listen));
        add(connection);
    }

    void serveClientHttp2(ListenAddress listen, Channel connection, HeadObserver observer) {
        Supplier<Http2Codec> installation = () -> Http2Codec.install(connection, limits, observer, pagesOf(listen));
        if (listen.has(Option.NO_GRPC)) {
            var unused = installation.get();
        } else {
            GrpcConnection.install(loop, router, held.install(connection, observer, installation), listen);
        }
        add(connection);
    }

    void serveMetricsHttp1(Channel connection, HeadObserver observer) {
        Http1Connection.install(connection, limits, observer, metricsPages);
    }

    void serveMetricsHttp2(Channel connection, HeadObserver observer) {
        Http2Codec.install(connection, limits, observer, metricsPages);
    }

    private Consumer<HttpExchange> pagesOf(ListenAddress listen) {
        return listen.has(Option.NO_HTTP) ? HttpPages::grpcOnly : clientPages;
    }

    /** It may have been accepted just before the port stopped listening. */
    private void add(Channel connection) {
        clients.add(connection);
        connection.closeFuture().addListener(gone -> {
            clients.remove(connection);
            completeClose();
        });
        if (closed != null) {
            Connections.closeAtOnce(connection);
        } else if (shutdown != null) {
            connection.pipeline().fireUserEventTriggered(shutdown);
        }
    }

    /** From any thread. Completes when the calls in flight are answered, or after {@code millisMax}. */
    CompletableFuture<Void> drain(long millisMax) {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        thread.execute(() -> {
            Shutdown event = new Shutdown(millisMax);
            shutdown = event;
            List.copyOf(clients).forEach(connection -> connection.pipeline().fireUserEventTriggered(event));
            var unused = loop.drain().begin().thenRun(() -> drained.complete(null));
            thread.after(millisMax, () -> {
                closeClients();
                drained.complete(null);
            });
        });
        return drained;
    }

    /** From any thread. Completes when all clients' connections are closed. */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        thread.execute(() -> {
            closed = done;
            closeClients();
            thread.after(CLOSE_MILLIS_MAX, () -> List.copyOf(clients).forEach(Connections::closeAtOnce));
            completeClose();
        });
        return done;
    }

    private void closeClients() {
        List.copyOf(clients).forEach(Connections::close);
    }

    private void completeClose() {
        if (closed != null && clients.isEmpty()) {
            closed.complete(null);
        }
    }
}
