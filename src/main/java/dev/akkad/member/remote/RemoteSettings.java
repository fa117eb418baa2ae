package dev.akkad.member.remote;

import static dev.akkad.base.Checks.require;

import dev.akkad.tls.TlsContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The peer port of one member.
 *
 * @param advertise host and port of the advertised peer URL: what the others connect to, and the node's name in the
 *     Akka Cluster
 * @param bindHost host of the listen peer URL; may be a wildcard
 * @param bindPort port of the listen peer URL
 * @param tls for all connections between members; null = none
 * @param otherwise the fallback address to advertise if no peer is heard at {@code advertise}; null = none
 * @param greeted peers that a joining member contacts first, because they may have quarantined an earlier process at
 *     its address
 */
public record RemoteSettings(
        PeerAddress advertise,
        String bindHost,
        int bindPort,
        @Nullable TlsContext tls,
        @Nullable PeerAddress otherwise,
        List<PeerAddress> greeted) {
    public RemoteSettings {
        greeted = List.copyOf(greeted);
        require(!bindHost.isEmpty(), "bindHost: empty (expected: a name or an address)");
        require(bindPort > 0 && bindPort <= 0xffff, "bindPort: %d (expected: 1..65535)", bindPort);
    }

    /** Without TLS. */
    public RemoteSettings(PeerAddress advertise, String bindHost, int bindPort) {
        this(advertise, bindHost, bindPort, null, null, List.of());
    }

    public static RemoteSettings ofUrls(String advertisePeerUrl, String listenPeerUrl) {
        PeerAddress listen = PeerAddress.ofUrl(listenPeerUrl);
        return new RemoteSettings(PeerAddress.ofUrl(advertisePeerUrl), listen.host(), listen.port());
    }

    public RemoteSettings withTls(@Nullable TlsContext changed) {
        return new RemoteSettings(advertise, bindHost, bindPort, changed, otherwise, greeted);
    }

    public RemoteSettings withGreeted(List<PeerAddress> changed) {
        return new RemoteSettings(advertise, bindHost, bindPort, tls, otherwise, changed);
    }

    /** @param other see {@link #otherwise} */
    public RemoteSettings withAdvertised(PeerAddress changed, @Nullable PeerAddress other) {
        return new RemoteSettings(changed, bindHost, bindPort, tls, other, greeted);
    }
}
