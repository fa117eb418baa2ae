package dev.akkad.api;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Drain;
import dev.akkad.api.call.EventLoop;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.ListenAddress.Option;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.call.VertxLoop;
import dev.akkad.api.http.HttpPages;
import dev.akkad.api.http.WebSocketChannel;
import dev.akkad.api.http2.ConnectionLimiter;
import dev.akkad.api.http2.GrpcConnection;
import dev.akkad.api.http2.GrpcRouter;
import dev.akkad.api.http2.ListenTls;
import dev.akkad.api.http2.ListenTlsOptions;
import dev.akkad.api.http2.RejectionLog;
import dev.akkad.tls.TlsContext;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;

/** One event loop's share of the client port: a server on every address, and the {@link Loop} of their calls. */
final class PortVerticle extends VerticleBase {
    // Enough for one message of the default limit in flight per stream, and a few streams of them per connection.
    private static final int STREAM_WINDOW_BYTES = 1024 * 1024;
    private static final int CONNECTION_WINDOW_BYTES = 8 * 1024 * 1024;
    // Tokens and metadata are the only long headers.
    private static final int HEADER_LIST_BYTES_MAX = 256 * 1024;
    // More than a connection has stream ids. For 2^32 − 1, Vert.x would announce Netty's default, which is 100.
    private static final int UNLIMITED_STREAMS = Integer.MAX_VALUE;
    private static final int ACCEPT_BACKLOG = 65_535; // the kernel lowers it to somaxconn, which is what etcd uses

    private static final AtomicInteger SHARED_PORTS = new AtomicInteger();

    private final ApiSettings settings;
    private final List<Bind> listen;
    private final List<Bind> metricsListen;

    private final MethodTable methods;
    private final Function<EventLoop, Loop> loops;
    private final RejectionLog rejections = new RejectionLog();
    private volatile List<Integer> ports = List.of();
    private final List<HttpServer> clientServers = new ArrayList<>();
    private Drain drain = new Drain();

    /** @param address shared by all loops, even if the port is chosen at random */
    record Bind(SocketAddress address, ListenAddress listen) {}

    PortVerticle(
            ApiSettings settings,
            List<Bind> listen,
            List<Bind> metricsListen,
            MethodTable methods,
            Function<EventLoop, Loop> loops) {
        this.settings = settings;
        this.listen = listen;
        this.metricsListen = metricsListen;
        this.methods = methods;
        this.loops = loops;
    }

    /** Vert.x requires key material; {@link ListenTls} uses its own instead. Only a TLS port pays for loading it. */
    private static final class NoKeys {
        static final KeyCertOptions OPTIONS = KeyCertOptions.wrap(keyManagerFactory());
    }

    private static KeyManagerFactory keyManagerFactory() {
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(null, null);
            return factory;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    static List<Bind> binds(List<ListenAddress> addresses) {
        return addresses.stream()
                .map(address -> new Bind(socketAddress(address), address))
                .toList();
    }

    private static SocketAddress socketAddress(ListenAddress address) {
        if (address.isUnix()) {
            return SocketAddress.domainSocketAddress(address.host());
        }
        return address.port() == 0
                ? SocketAddress.sharedRandomPort(SHARED_PORTS.incrementAndGet(), address.host())
                : SocketAddress.inetSocketAddress(address.port(), address.host());
    }

    /** The bound ports: client addresses first, then metrics addresses. Empty until started. */
    List<Integer> ports() {
        return ports;
    }

    @Override
    public Future<?> start() {
        Loop loop = loops.apply(new VertxLoop(context));
        drain = loop.drain();
        vertx.setPeriodic(
                settings.electionTimeout().toMillis(), id -> loop.leaderGuard().check());
        HttpPages pages = HttpPages.forClients(loop, methods);
        GrpcRouter router = new GrpcRouter(loop, methods);
        List<Future<HttpServer>> servers = new ArrayList<>();
        for (Bind bind : listen) {
            HttpServer server = server(bind.listen().has(Option.NO_HTTP) ? HttpPages::grpcOnly : pages, bind)
                    .connectionHandler(
                            bind.listen().has(Option.NO_GRPC)
                                    ? connection -> onHttpConnection(loop, connection)
                                    : connection -> onConnection(loop, router, bind.listen(), connection));
            clientServers.add(server);
            servers.add(server.listen(bind.address()));
        }
        for (Bind bind : metricsListen) {
            servers.add(server(HttpPages.forMetrics(loop), bind)
                    .connectionHandler(PortVerticle::onPageConnection)
                    .listen(bind.address()));
        }
        return Future.all(servers)
                .onSuccess(all -> ports = servers.stream()
                        .map(server -> server.result().actualPort())
                        .toList());
    }

    /** Stops accepting, and completes when the calls in flight are answered or after {@code millisMax}. */
    Future<Void> drain(long millisMax) {
        Promise<Void> drained = Promise.promise();
        context.runOnContext(nothing -> {
            drain.begin(millisMax).onSuccess(drained::tryComplete);
            clientServers.forEach(server -> {
                var unused = server.shutdown(millisMax, TimeUnit.MILLISECONDS);
            });
            vertx.setTimer(millisMax, id -> drained.tryComplete());
        });
        return drained.future();
    }

    /** Deletes the files of unix sockets, which would otherwise remain. */
    @Override
    public Future<?> stop() throws Exception {
        for (Bind bind : Stream.concat(listen.stream(), metricsListen.stream()).toList()) {
            if (bind.address().isDomainSocket()) {
                Files.deleteIfExists(Path.of(bind.address().path()));
            }
        }
        return super.stop();
    }

    private HttpServer server(Handler<HttpServerRequest> handler, Bind bind) {
        HttpServerOptions options = options().setReusePort(bind.listen().has(Option.SHARED));
        // GuardedTransport recognizes a front by these two.
        options.setHost(bind.listen().host()).setPort(Math.max(0, bind.listen().port()));
        TlsContext tls = bind.listen().tls();
        if (tls != null && bind.listen().has(Option.ALSO_PLAIN)) {
            options.setSslEngineOptions(new ListenTlsOptions(new ListenTls(tls, rejections))); // for FirstBytes
        } else if (tls != null) {
            secure(options, tls, rejections);
        }
        return vertx.createHttpServer(options).requestHandler(handler);
    }

    static void secure(HttpServerOptions options, TlsContext tls, RejectionLog rejections) {
        options.setSsl(true)
                .setUseAlpn(true)
                .setSslEngineOptions(new ListenTlsOptions(new ListenTls(tls, rejections)))
                .setKeyCertOptions(NoKeys.OPTIONS)
                .setEnabledSecureTransportProtocols(
                        new LinkedHashSet<>(tls.settings().protocols().versions()));
    }

    private HttpServerOptions options() {
        ApiSettings.Limits limits = settings.limits();
        HttpServerOptions options = new HttpServerOptions()
                .setHttp2ClearTextEnabled(true)
                .setInitialSettings(new Http2Settings()
                        .setMaxConcurrentStreams(Math.min(limits.concurrentStreamsMax(), UNLIMITED_STREAMS))
                        .setInitialWindowSize(STREAM_WINDOW_BYTES)
                        .setMaxHeaderListSize(HEADER_LIST_BYTES_MAX))
                .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES)
                .setHttp2RstFloodMaxRstFramePerWindow(limits.resetsMax())
                .setHttp2RstFloodWindowDuration(ApiSettings.Limits.RESET_WINDOW_SECONDS)
                .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS)
                .setMaxHeaderSize(HEADER_LIST_BYTES_MAX)
                .setHandle100ContinueAutomatically(true)
                .setMaxWebSocketFrameSize(limits.messageBytesMax())
                // No compression: a small frame could inflate without bound.
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .addWebSocketSubProtocol(WebSocketChannel.TOKEN_PROTOCOL);
        options.setAcceptBacklog(ACCEPT_BACKLOG).setTcpNoDelay(true).setTcpKeepAlive(true);
        return options;
    }

    private static void onConnection(Loop loop, GrpcRouter router, ListenAddress listen, HttpConnection connection) {
        if (connection instanceof ConnectionBase base) {
            onHandshake(base);
            ChannelHandlerContext context = base.channelHandlerContext();
            if (context.handler() instanceof Http2ConnectionHandler handler) {
                GrpcConnection.install(loop, router, handler, context, listen);
            } else {
                ConnectionLimiter.expectRequests(context.pipeline());
                context.pipeline().addFirst(loop.drain().untilShutdown());
            }
        }
    }

    private static void onHandshake(ConnectionBase base) {
        ClientConnection counted = ClientConnection.of(base.channel());
        if (counted != null) {
            counted.onHandshake();
        }
    }

    private static void onHttpConnection(Loop loop, HttpConnection connection) {
        onPageConnection(connection);
        if (connection instanceof ConnectionBase base
                && !(base.channelHandlerContext().handler() instanceof Http2ConnectionHandler)) {
            base.channelHandlerContext().pipeline().addFirst(loop.drain().untilShutdown());
        }
    }

    /** For listeners without gRPC, where Vert.x handles HTTP/2 by itself. */
    static void onPageConnection(HttpConnection connection) {
        if (connection instanceof ConnectionBase base) {
            onHandshake(base);
            ChannelPipeline pipeline = base.channelHandlerContext().pipeline();
            if (base.channelHandlerContext().handler() instanceof Http2ConnectionHandler) {
                ConnectionLimiter.admit(pipeline);
            } else {
                ConnectionLimiter.expectRequests(pipeline);
            }
        }
    }
}
