package dev.akkad.member.remote;

import static dev.akkad.base.Checks.require;

import dev.akkad.tls.TlsContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peer port of one member.
 *
 * @param advertise host and port of the first advertised peer URL: the node's name in the Akka Cluster
 * @param listenUrls their hosts may be wildcards
 * @param tls for all connections between members; null = none
 * @param otherwise the fallback address to advertise if no peer is heard at {@code advertise}; null = none
 * @param greeted peers that a joining member contacts first, because they may have quarantined an earlier process at
 *     its address
 */
public record RemoteSettings(
        PeerAddress advertise,
        List<String> listenUrls,
        @Nullable TlsContext tls,
        AddressCheck addressCheck,
        @Nullable PeerAddress otherwise,
        List<PeerAddress> greeted) {
    public RemoteSettings {
        listenUrls = List.copyOf(listenUrls);
        greeted = List.copyOf(greeted);
        require(listenUrls.stream().allMatch(PeerUrls::isValid), "listenUrls: %s (expected: peer URLs)", listenUrls);
    }

    /** Without TLS. */
    public static RemoteSettings ofUrls(String advertisePeerUrl, String... listenPeerUrls) {
        return new RemoteSettings(
                PeerAddress.ofUrl(advertisePeerUrl), List.of(listenPeerUrls), null, AddressCheck.SKIP, null, List.of());
    }

    public RemoteSettings withTls(@Nullable TlsContext changed, AddressCheck check) {
        return new RemoteSettings(advertise, listenUrls, changed, check, otherwise, greeted);
    }

    public RemoteSettings withGreeted(List<PeerAddress> changed) {
        return new RemoteSettings(advertise, listenUrls, tls, addressCheck, otherwise, changed);
    }

    /** @param other see {@link #otherwise} */
    public RemoteSettings withAdvertised(PeerAddress changed, @Nullable PeerAddress other) {
        return new RemoteSettings(changed, listenUrls, tls, addressCheck, other, greeted);
    }

    /** Where peers can try to reach this member. */
    public List<String> ownUrls() {
        return Stream.of(advertise, otherwise)
                .filter(Objects::nonNull)
                .map(address -> (tls == null ? "http://" : "https://") + address)
                .toList();
    }

    boolean listensOn(int port) {
        return listenUrls.stream()
                .anyMatch(url -> PeerUrls.isTcp(url) && PeerAddress.ofUrl(url).port() == port);
    }
}
