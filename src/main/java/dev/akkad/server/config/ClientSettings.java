package dev.akkad.server.config;

import dev.akkad.server.flags.EtcdUrl;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the client port.
 *
 * @param listenUrls gRPC and HTTP; gRPC alone when there are httpUrls
 * @param httpUrls HTTP alone; usually none
 * @param fronts client URLs that relay to another cluster while this one is a standby; usually none
 * @param frontsServe whether they serve although the cluster has won no cut-over or promotion
 * @param advertiseUrls what MemberList shows
 * @param metricsUrls /metrics and /health alone; usually none
 * @param maxConcurrentStreams per connection, 1..4294967295
 * @param pageUrl where the page is served; null = nowhere
 * @param keepalive of gRPC connections
 * @param jsonGateway whether /v3 is served
 * @param corsOrigins origins allowed to browsers; {@code *} = all
 * @param hostWhitelist host names accepted without TLS; {@code *} = all
 * @param extensiveMetrics whether request durations are kept per method
 * @param reusePort whether other processes may listen on the same addresses
 */
public record ClientSettings(
        List<EtcdUrl> listenUrls,
        List<EtcdUrl> httpUrls,
        List<FrontUrl> fronts,
        boolean frontsServe,
        List<EtcdUrl> advertiseUrls,
        List<EtcdUrl> metricsUrls,
        @Nullable EtcdUrl pageUrl,
        long maxConcurrentStreams,
        Keepalive keepalive,
        boolean jsonGateway,
        List<String> corsOrigins,
        List<String> hostWhitelist,
        boolean extensiveMetrics,
        boolean reusePort) {

    /**
     * @param minTime a client that pings more often is disconnected with {@code too_many_pings}
     * @param interval idle time after which the client is pinged; 0 = never
     * @param timeout wait for the answer to a ping before the connection is closed
     */
    public record Keepalive(Duration minTime, Duration interval, Duration timeout) {}
}
