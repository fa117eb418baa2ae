package dev.akkad.server.config;

import dev.akkad.member.remote.PeerUrls;
import dev.akkad.server.config.SecurityReader.Port;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.tls.Protocols;
import dev.akkad.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the TLS flags of the peer port. */
record PeerSecurityReader(SecurityReader common, FlagValues values, PeerSettings peer, Path dataDir) {
    private static final Port PEER = new Port("peer", "peer-", "peer-cert-allowed-", "HTTP");

    TransportSecurity.@Nullable Side read(Protocols protocols) {
        List<EtcdUrl> listen = peer.listenUrls();
        common.checkUrls(
                PEER,
                listen,
                url -> "cannot listen on TLS for " + url.address() + ": KeyFile and CertFile are not presented");
        TransportSecurity.Side side = hasTls(listen) ? forListening(protocols) : forDialling(protocols);
        common.requireAuthority(PEER);
        if (isPending() && isFounding()) {
            SecurityReader.requireNone(common.callerFlag(PEER), PEER);
        }
        return side;
    }

    /** A running cluster turns TLS on by giving all members their certificates before any URL changes. */
    boolean isPending() {
        return common.tlsFlag(PEER).isPresent() && !hasTls(peer.listenUrls()) && !hasTls(peer.advertiseUrls());
    }

    private boolean isFounding() {
        return !peer.existing()
                && !PeerReader.hasData(dataDir)
                && !hasTls(peer.initialCluster().peerUrls());
    }

    private TransportSecurity.Side forListening(Protocols protocols) {
        boolean asks = common.isGiven("peer-trusted-ca-file");
        TransportSecurity.Side side = common.side(PEER, peer.listenUrls(), asks, false, protocols);
        List<String> hosts = peer.advertiseUrls().stream()
                .filter(url -> asks && url.isTls() && PeerUrls.isValid(url.text()))
                .map(url -> PeerUrls.serverName(url.text()))
                .toList();
        return new TransportSecurity.Side(side.settings(), side.made(), hosts);
    }

    /** Other members may have https URLs. */
    private TransportSecurity.@Nullable Side forDialling(Protocols protocols) {
        if (common.hasCertificate(PEER)) {
            return common.side(PEER, peer.listenUrls(), false, false, protocols);
        }
        if (!common.isGiven("peer-trusted-ca-file")) {
            return null;
        }
        TlsSettings settings = new TlsSettings(
                common.files(PEER), false, false, common.allowed(PEER.allowedPrefix()), protocols, false);
        return new TransportSecurity.Side(settings, null);
    }

    private static boolean hasTls(List<EtcdUrl> urls) {
        return urls.stream().anyMatch(EtcdUrl::isTls);
    }
}
