package dev.akkad.member.peer.remote;

import dev.akkad.base.tls.TlsContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peer port of one member.
 *
 * @param url the member's first peer URL
 * @param advertise host and port of the first advertised peer URL: the node's name in the Akka Cluster
 * @param listenUrls their hosts may be wildcards, and their ports 0
 * @param tls for the URLs that ask for it; null = none
 * @param otherwise the fallback address to advertise if no peer is heard at {@code advertise}; null = none
 */
public record RemoteSettings(
        String url,
        ArteryMode artery,
        PeerAddress advertise,
        List<String> listenUrls,
        @Nullable TlsContext tls,
        AddressCheck.Settings addressCheck,
        @Nullable PeerAddress otherwise) {
    /** Stands in where Artery is off. */
    private static final PeerAddress NO_ADDRESS = new PeerAddress("none.invalid", 1);

    public RemoteSettings {
        listenUrls = List.copyOf(listenUrls);
    }

    /** Without certificates. */
    public static RemoteSettings ofUrls(String advertisePeerUrl, String... listenPeerUrls) {
        List<String> listenUrls = List.of(listenPeerUrls);
        ArteryMode artery = ArteryMode.of(advertisePeerUrl, listenUrls);
        PeerAddress address = artery == ArteryMode.OFF ? NO_ADDRESS : PeerAddress.ofUrl(advertisePeerUrl);
        return new RemoteSettings(advertisePeerUrl, artery, address, listenUrls, null, AddressCheck.Settings.OFF, null);
    }

    RemoteSettings withUrl(String changed) {
        return new RemoteSettings(changed, artery, advertise, listenUrls, tls, addressCheck, otherwise);
    }

    public RemoteSettings withTls(@Nullable TlsContext changed, AddressCheck.Settings check) {
        return new RemoteSettings(url, artery, advertise, listenUrls, changed, check, otherwise);
    }

    /** @param other see {@link #otherwise} */
    public RemoteSettings withAdvertised(PeerAddress changed, @Nullable PeerAddress other) {
        return new RemoteSettings(url, artery, changed, listenUrls, tls, addressCheck, other);
    }

    /** Where peers can try to reach this member. */
    public List<String> ownUrls() {
        String own = effective(url);
        if (!hasArtery() || !PeerUrls.isTcp(own)) {
            return PeerUrls.isValid(own) ? List.of(own) : List.of();
        }
        String scheme = artery == ArteryMode.TLS ? "https://" : "http://";
        return Stream.of(advertise, otherwise)
                .filter(Objects::nonNull)
                .map(address -> PeerAddress.ofUrl(own).equals(address) ? own : scheme + address)
                .toList();
    }

    /**
     * Earlier releases let a whole cluster change its scheme without {@code member update}. A member that cannot serve
     * its registered scheme therefore uses the other one throughout; a peer that differs says so when it connects.
     * Plain listeners with TLS flags may be behind a proxy that terminates TLS.
     */
    private String effective(String peerUrl) {
        boolean isTls = PeerUrls.isTls(url);
        boolean isOutdated = isTls
                ? tls == null && listenUrls.stream().noneMatch(PeerUrls::isTls)
                : listenUrls.stream().allMatch(PeerUrls::isTls);
        return isOutdated ? PeerUrls.withTls(peerUrl, !isTls) : peerUrl;
    }

    /** Where to try a peer that is registered at these URLs. */
    public List<String> urlsToDial(List<String> peerUrls) {
        return peerUrls.stream()
                .filter(PeerUrls::isValid)
                .map(this::effective)
                .distinct()
                .toList();
    }

    /** Whether this member's peers show it a certificate, which it verifies. */
    public boolean verifiesPeers() {
        return tls != null
                && tls.settings().asksForCertificate()
                && listenUrls.stream().anyMatch(PeerUrls::isTls);
    }

    /** Whether a peer with the same settings would take this member's certificate as one for these URLs. */
    public boolean isCertifiedFor(List<String> peerUrls) {
        return tls != null
                && verifiesPeers()
                && peerUrls.stream().map(PeerUrls::serverName).allMatch(tls::dialsAs);
    }

    public boolean hasArtery() {
        return artery != ArteryMode.OFF;
    }

    /** Whether Artery may dial this URL. */
    public boolean arteryReaches(String peerUrl) {
        return hasArtery()
                && PeerUrls.isTcp(peerUrl)
                && PeerUrls.isTls(effective(peerUrl)) == (artery == ArteryMode.TLS);
    }

    boolean listensOn(int port) {
        return listenUrls.stream()
                .anyMatch(own -> PeerUrls.isTcp(own) && PeerAddress.ofUrl(own).port() == port);
    }
}
