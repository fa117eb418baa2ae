package dev.akkad.api.call;

import static dev.akkad.base.Checks.require;

import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.base.SizeLimits;
import dev.akkad.base.net.http.OriginRule;
import dev.akkad.base.tls.TlsContext;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of the client port.
 *
 * @param listen addresses for clients, at least one
 * @param metricsListen addresses that answer only /metrics, /health, /livez and /readyz
 * @param eventLoops event loops that share the connections of each address
 * @param electionTimeout three of these without a leader end a stream that requires one
 */
public record ApiSettings(
        List<ListenAddress> listen,
        List<ListenAddress> metricsListen,
        int eventLoops,
        Duration electionTimeout,
        ServerVersion version,
        Limits limits,
        Http http) {
    private static final int EVENT_LOOPS_MAX = 16;

    public ApiSettings {
        listen = List.copyOf(listen);
        metricsListen = List.copyOf(metricsListen);
        require(!listen.isEmpty(), "listen: none (expected: at least one address)");
        require(eventLoops > 0, "eventLoops: %d (expected: > 0)", eventLoops);
        require(electionTimeout.toMillis() > 0, "electionTimeout: %s (expected: > 0)", electionTimeout);
    }

    /** etcd's defaults on one address. */
    public static ApiSettings on(ListenAddress listen) {
        return new ApiSettings(
                List.of(listen),
                List.of(),
                eventLoopsFor(Runtime.getRuntime().availableProcessors()),
                Duration.ofSeconds(1),
                ServerVersion.DEFAULT,
                Limits.DEFAULT,
                Http.DEFAULT);
    }

    public ApiSettings withLimits(Limits changed) {
        return new ApiSettings(listen, metricsListen, eventLoops, electionTimeout, version, changed, http);
    }

    public ApiSettings withEventLoops(int changed) {
        return new ApiSettings(listen, metricsListen, changed, electionTimeout, version, limits, http);
    }

    public ApiSettings withElectionTimeout(Duration changed) {
        return new ApiSettings(listen, metricsListen, eventLoops, changed, version, limits, http);
    }

    public ApiSettings withMetricsListen(List<ListenAddress> changed) {
        return new ApiSettings(listen, changed, eventLoops, electionTimeout, version, limits, http);
    }

    public ApiSettings withHttp(Http changed) {
        return new ApiSettings(listen, metricsListen, eventLoops, electionTimeout, version, limits, changed);
    }

    /**
     * Plain HTTP.
     *
     * @param gateway whether the JSON gateway is enabled, {@code --enable-grpc-gateway}
     * @param origins which web pages may use the port
     * @param hosts host names allowed without TLS, {@code --host-whitelist}; none or {@code *} = all
     */
    public record Http(boolean gateway, OriginRule origins, Set<String> hosts) {
        public static final Http DEFAULT =
                new Http(true, new OriginRule(List.of(), List.of(), TlsContext::isOwnName), Set.of("*"));

        public Http {
            hosts = Set.copyOf(hosts);
        }
    }

    /**
     * Bounds on what clients may send.
     *
     * @param requestBytesMax largest proposal, {@code --max-request-bytes}; a message may be
     *     {@link SizeLimits#MESSAGE_OVERHEAD_BYTES} longer
     * @param concurrentStreamsMax streams of one connection, at most 2^32 − 1
     * @param resetsMax calls that a connection may cancel before their first response within half a minute; a busy
     *     client needs thousands, and a flood is millions
     * @param pingIntervalMin shortest time between a client's pings, {@code --grpc-keepalive-min-time}
     * @param idlePing idle time after which a client is pinged, {@code --grpc-keepalive-interval}; 0 = never
     * @param pingTimeout wait for its reply before closing, {@code --grpc-keepalive-timeout}
     */
    public record Limits(
            int requestBytesMax,
            long concurrentStreamsMax,
            int resetsMax,
            Duration pingIntervalMin,
            Duration idlePing,
            Duration pingTimeout) {

        private static final long STREAMS_MAX = 0xFFFF_FFFFL;

        public static final Limits DEFAULT = new Limits(1_572_864, STREAMS_MAX, 60_000, Duration.ofSeconds(5));

        public Limits {
            require(
                    requestBytesMax > 0 && requestBytesMax <= Integer.MAX_VALUE - SizeLimits.MESSAGE_OVERHEAD_BYTES,
                    "requestBytesMax: %d (expected: > 0 and below 2 GiB)",
                    requestBytesMax);
            require(
                    concurrentStreamsMax > 0 && concurrentStreamsMax <= STREAMS_MAX,
                    "concurrentStreamsMax: %d (expected: 1..4294967295)",
                    concurrentStreamsMax);
            require(resetsMax > 0, "resetsMax: %d (expected: > 0)", resetsMax);
            require(!pingIntervalMin.isNegative(), "pingIntervalMin: %s (expected: ≥ 0)", pingIntervalMin);
            require(!idlePing.isNegative(), "idlePing: %s (expected: ≥ 0)", idlePing);
            require(!pingTimeout.isNegative(), "pingTimeout: %s (expected: ≥ 0)", pingTimeout);
        }

        /** With etcd's defaults. */
        public Limits(int requestBytesMax, long concurrentStreamsMax, int resetsMax, Duration pingIntervalMin) {
            this(
                    requestBytesMax,
                    concurrentStreamsMax,
                    resetsMax,
                    pingIntervalMin,
                    Duration.ofHours(2),
                    Duration.ofSeconds(20));
        }

        public Limits withPings(Duration idle, Duration timeout) {
            return new Limits(requestBytesMax, concurrentStreamsMax, resetsMax, pingIntervalMin, idle, timeout);
        }

        /** Longest message accepted from a client. */
        public int messageBytesMax() {
            return requestBytesMax + SizeLimits.MESSAGE_OVERHEAD_BYTES;
        }
    }

    /** Each has its own descriptors and its own limits on pending connections, so many would multiply both. */
    public static int eventLoopsFor(int processors) {
        return Math.min(processors, EVENT_LOOPS_MAX);
    }
}
