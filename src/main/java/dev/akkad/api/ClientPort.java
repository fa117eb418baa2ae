package dev.akkad.api;

import dev.akkad.api.call.AnswerLoss;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ClientConnections;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.metrics.RuntimeMetrics;
import dev.akkad.api.port.Descriptors;
import dev.akkad.api.port.Front;
import dev.akkad.api.port.Listener;
import dev.akkad.api.port.PortLoop;
import dev.akkad.api.port.PortThreads;
import dev.akkad.api.port.Site;
import dev.akkad.base.net.http.HeadObserver;
import dev.akkad.member.client.Member;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The port clients connect to: gRPC over HTTP/2 and plain HTTP on each listen address, with TLS or without.
 *
 * <p>Connections go to the event loops in turn, and each loop has its {@link LoopShare}. {@link #start} fails as a
 * whole if one address cannot be bound.
 */
public final class ClientPort {
    private static final long DESCRIPTORS_MILLIS = 600_000;

    /** What a port needs beside its member and its settings. @param metrics must not be shared with another port */
    public record Parts(Metrics metrics, AnswerLoss answerLoss, Oversight oversight, List<Front> fronts) {
        public Parts(Metrics metrics) {
            this(metrics, AnswerLoss.NONE, Oversight.topOnly(), List.of());
        }
    }

    private final PortThreads threads;
    private final ClientConnections connections;
    private final Map<PortLoop, LoopShare> shares = new HashMap<>();
    private final List<Listener> clientListeners = new ArrayList<>();
    private final List<Listener> metricsListeners = new ArrayList<>();
    private final List<CompletableFuture<Integer>> ports = new ArrayList<>();
    private final List<CompletableFuture<Integer>> metricsPorts = new ArrayList<>();

    private ClientPort(PortThreads threads, ApiSettings settings, Member member, Parts parts) {
        this.threads = threads;
        this.connections = new ClientConnections(member.heap());
        MethodTable methods = Services.table(parts.metrics());
        for (PortLoop thread : threads.loops()) {
            Loop loop = new Loop(thread, member, settings, parts.metrics(), parts.answerLoss(), parts.oversight());
            shares.put(thread, new LoopShare(thread, loop, methods));
        }
    }

    /** If the result fails, or when the port is no longer needed, close the threads. */
    public static CompletableFuture<ClientPort> start(
            PortThreads threads, ApiSettings settings, Member member, Parts parts) {
        parts.metrics().bind(member);
        parts.metrics().bindRefusedConnections(Descriptors.OF_PROCESS::refused);
        return new ClientPort(threads, settings, member, parts).listen(settings, parts.fronts());
    }

    private CompletableFuture<ClientPort> listen(ApiSettings settings, List<Front> fronts) {
        for (ListenAddress address : settings.listen()) {
            Listener listener = new Listener(threads, address, connections, new ClientSite(address));
            clientListeners.add(listener);
            ports.add(listener.open(fronts.stream()
                    .filter(front -> front.address().equals(address))
                    .findFirst()
                    .orElse(null)));
        }
        for (ListenAddress address : settings.metricsListen()) {
            Listener listener = new Listener(threads, address, connections, new MetricsSite());
            metricsListeners.add(listener);
            metricsPorts.add(listener.open(null));
        }
        return all(Stream.concat(ports.stream(), metricsPorts.stream())).thenApply(bound -> {
            Descriptors.OF_PROCESS.prefer(metricsPorts());
            PortLoop loop = threads.firstLoop();
            loop.repeat(DESCRIPTORS_MILLIS, () -> loop.offload(RuntimeMetrics::warnOfDescriptors));
            return this;
        });
    }

    private static CompletableFuture<Void> all(Stream<? extends CompletableFuture<?>> steps) {
        return CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new));
    }

    /** The real port of each listen address, in their order. */
    public List<Integer> ports() {
        return ports.stream().map(CompletableFuture::join).toList();
    }

    /** The real port of each metrics address, in their order. */
    public List<Integer> metricsPorts() {
        return metricsPorts.stream().map(CompletableFuture::join).toList();
    }

    /**
     * Stops accepting clients, sends GOAWAY, and completes when the calls in flight are answered or after
     * {@code millisMax}. The member must still be running. Watches and other streams stay open for that long.
     */
    public CompletableFuture<Void> drain(long millisMax) {
        return all(clientListeners.stream().map(Listener::close))
                .thenCompose(closed -> all(shares.values().stream().map(share -> share.drain(millisMax))));
    }

    /** Stops listening and closes the clients' connections. Call it once, before the threads are closed. */
    public CompletableFuture<Void> close() {
        return all(Stream.concat(clientListeners.stream(), metricsListeners.stream())
                        .map(Listener::close))
                .thenCompose(closed -> all(shares.values().stream().map(LoopShare::close)));
    }

    private LoopShare shareOf(PortLoop loop) {
        return Objects.requireNonNull(shares.get(loop));
    }

    private final class ClientSite implements Site {
        private final ListenAddress address;

        ClientSite(ListenAddress address) {
            this.address = address;
        }

        @Override
        public void serveHttp1(PortLoop loop, Channel connection, HeadObserver observer) {
            shareOf(loop).serveClientHttp1(address, connection, observer);
        }

        @Override
        public void serveHttp2(PortLoop loop, Channel connection, HeadObserver observer) {
            shareOf(loop).serveClientHttp2(address, connection, observer);
        }
    }

    private final class MetricsSite implements Site {
        @Override
        public void serveHttp1(PortLoop loop, Channel connection, HeadObserver observer) {
            shareOf(loop).serveMetricsHttp1(connection, observer);
        }

        @Override
        public void serveHttp2(PortLoop loop, Channel connection, HeadObserver observer) {
            shareOf(loop).serveMetricsHttp2(connection, observer);
        }
    }
}
