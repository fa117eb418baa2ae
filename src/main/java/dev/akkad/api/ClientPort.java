package dev.akkad.api;

import dev.akkad.api.call.AnswerLoss;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.EventLoop;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.http2.ConnectionLimiter;
import dev.akkad.api.http2.Descriptors;
import dev.akkad.api.http2.Front;
import dev.akkad.api.http2.GuardedTransport;
import dev.akkad.api.http2.LibraryHooks;
import dev.akkad.api.http2.RejectionLog;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.metrics.RuntimeMetrics;
import dev.akkad.heap.HeapPool;
import dev.akkad.member.Member;
import dev.akkad.tls.TlsContext;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxThreadFactory;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The port clients connect to: gRPC over HTTP/2 and plain HTTP on each listen address, with TLS or without.
 *
 * <p>Each event loop runs a {@code PortVerticle} that listens on every address; connections are assigned round-robin.
 * {@link #start} fails as a whole if one address cannot be bound or guarded.
 */
public final class ClientPort {
    private static final long DESCRIPTORS_MILLIS = 600_000;
    /** An address may name a key. */
    private static final int LINE_BYTES_MAX = 64 * 1024;

    private final Vertx vertx;
    private final long descriptorTimer;
    private final String deployment;
    private final List<PortVerticle> loops;
    private final List<Integer> ports;
    private final List<Integer> metricsPorts;

    private ClientPort(Vertx vertx, String deployment, List<PortVerticle> loops, int listenCount) {
        List<Integer> allPorts = loops.get(0).ports();
        this.vertx = vertx;
        this.descriptorTimer = vertx.setPeriodic(DESCRIPTORS_MILLIS, id -> {
            var unused = vertx.executeBlocking(Executors.callable(RuntimeMetrics::warnOfDescriptors));
        });
        this.deployment = deployment;
        this.loops = loops;
        this.ports = allPorts.subList(0, listenCount);
        this.metricsPorts = allPorts.subList(listenCount, allPorts.size());
        Descriptors.OF_PROCESS.prefer(metricsPorts);
    }

    /** Creates a Vert.x for the port: native transport if available, pending connections limited, no file cache. */
    public static Vertx vertx(int eventLoops) {
        return vertx(eventLoops, List.of());
    }

    /** @param fronts one for each listen address with an upstream */
    public static Vertx vertx(int eventLoops, List<Front> fronts) {
        return vertx(eventLoops, ConnectionLimiter.Limits.forOneOf(eventLoops), fronts);
    }

    /** A Vert.x with one event loop, whose threads are daemons with names that begin with {@code threadPrefix}. */
    public static Vertx embeddedVertx(String threadPrefix) {
        VertxOptions options = options(1)
                .setUseDaemonThread(true)
                // A paused member blocks its loop on purpose, and so does a debugger.
                .setMaxEventLoopExecuteTime(Long.MAX_VALUE);
        return VertxBootstrap.create()
                .options(options)
                .transport(new GuardedTransport(new ConnectionLimiter(ConnectionLimiter.Limits.forOneOf(1)), List.of())
                        .implementation())
                .threadFactory(new VertxThreadFactory() {
                    @Override
                    public VertxThread newVertxThread(
                            Runnable work, String name, boolean isWorker, long timeMax, TimeUnit unit) {
                        return new VertxThread(work, threadPrefix + name, isWorker, timeMax, unit);
                    }
                })
                .init()
                .vertx();
    }

    static Vertx vertx(int eventLoops, ConnectionLimiter.Limits limits, List<Front> fronts) {
        return Vertx.builder()
                .with(options(eventLoops))
                .withTransport(new GuardedTransport(new ConnectionLimiter(limits), fronts))
                .build();
    }

    private static VertxOptions options(int eventLoops) {
        return new VertxOptions()
                .setEventLoopPoolSize(eventLoops)
                // TLS handshakes run here. More threads would only compete with the event loops.
                .setInternalBlockingPoolSize(Math.max(2, eventLoops))
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    }

    /** An HTTP server for another port, with this one's TLS and its limits on connections. @param tls null = none */
    public static HttpServer httpServer(Vertx vertx, @Nullable TlsContext tls, HeapPool heap) {
        HttpServerOptions options =
                new HttpServerOptions().setHttp2ClearTextEnabled(false).setMaxInitialLineLength(LINE_BYTES_MAX);
        if (tls != null) {
            PortVerticle.secure(options, tls, new RejectionLog());
        }
        GuardedTransport.countConnections(vertx, heap);
        return vertx.createHttpServer(options).connectionHandler(PortVerticle::onPageConnection);
    }

    /** Starts the port with a new {@link Metrics}. */
    public static Future<ClientPort> start(Vertx vertx, ApiSettings settings, Member member) {
        return start(vertx, settings, member, new Metrics(settings.version()));
    }

    /** @param metrics must not be shared with another port */
    public static Future<ClientPort> start(Vertx vertx, ApiSettings settings, Member member, Metrics metrics) {
        return start(vertx, settings, member, metrics, AnswerLoss.NONE, Oversight.topOnly());
    }

    public static Future<ClientPort> start(
            Vertx vertx,
            ApiSettings settings,
            Member member,
            Metrics metrics,
            AnswerLoss answerLoss,
            Oversight oversight) {
        metrics.bind(member);
        metrics.bindRefusedConnections(Descriptors.OF_PROCESS::refused);
        MethodTable methods = Services.table(metrics);
        List<PortVerticle.Bind> listen = PortVerticle.binds(settings.listen());
        List<PortVerticle.Bind> metricsListen = PortVerticle.binds(settings.metricsListen());
        Function<EventLoop, Loop> loops = thread -> new Loop(thread, member, settings, metrics, answerLoss, oversight);
        GuardedTransport.countConnections(vertx, member.heap());
        Queue<PortVerticle> started = new ConcurrentLinkedQueue<>();
        DeploymentOptions options = new DeploymentOptions().setInstances(settings.eventLoops());
        Supplier<PortVerticle> verticles = () -> {
            PortVerticle verticle = new PortVerticle(settings, listen, metricsListen, methods, loops);
            started.add(verticle);
            return verticle;
        };
        long listeners = Stream.concat(listen.stream(), metricsListen.stream())
                .map(PortVerticle.Bind::address)
                .distinct()
                .count();
        return LibraryHooks.requirePresent()
                .compose(present -> vertx.deployVerticle(verticles, options))
                .compose(id -> LibraryHooks.requireGuarded(vertx, listeners)
                        .recover(refusal -> vertx.undeploy(id).transform(closed -> Future.failedFuture(refusal)))
                        .map(id))
                .map(id -> new ClientPort(vertx, id, List.copyOf(started), listen.size()));
    }

    /** The real port of each listen address, in their order. */
    public List<Integer> ports() {
        return ports;
    }

    /** The real port of each metrics address, in their order. */
    public List<Integer> metricsPorts() {
        return metricsPorts;
    }

    /**
     * Stops accepting clients, sends GOAWAY, and completes when the calls in flight are answered or after
     * {@code millisMax}. The member must still be running. Watches and other streams stay open until {@link #close}.
     */
    public Future<Void> drain(long millisMax) {
        return Future.all(loops.stream().map(loop -> loop.drain(millisMax)).toList())
                .mapEmpty();
    }

    /** Stops listening and closes every connection. */
    public Future<Void> close() {
        vertx.cancelTimer(descriptorTimer);
        return vertx.undeploy(deployment);
    }
}
