package dev.akkad.server.config;

import dev.akkad.base.tls.Protocols;
import dev.akkad.base.tls.TlsSettings;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.server.config.SecurityReader.Port;
import dev.akkad.server.flags.EtcdUrl;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the TLS flags of the peer port. */
record PeerSecurityReader(SecurityReader common, PeerSettings peer, Path dataDir) {
    private static final Port PEER = new Port("peer", "peer-", "peer-cert-allowed-", "HTTP");

    TransportSecurity.@Nullable Side read(Protocols protocols) {
        List<EtcdUrl> listen = peer.listenUrls();
        common.checkUrls(
                PEER,
                listen,
                url -> "cannot listen on TLS for " + url.address() + ": KeyFile and CertFile are not presented");
        TransportSecurity.Side side = hasTls(listen) ? forListening(protocols) : forDialling(protocols);
        common.requireAuthority(PEER);
        // A running cluster turns TLS on by giving all members their flags before any URL changes.
        if (!hasTls(listen) && !peer.existing() && !PeerReader.hasData(dataDir)) {
            SecurityReader.requireNone(common.callerFlag(PEER), PEER);
        }
        return side;
    }

    /** Behind a proxy that terminates TLS, a member needs the flags only to dial, unless it is to check its callers. */
    boolean isOpen() {
        boolean isBehindProxy = peer.advertiseUrls().stream().allMatch(EtcdUrl::isTls)
                && !hasTls(peer.listenUrls())
                && common.callerFlag(PEER).isEmpty();
        return common.tlsFlag(PEER).isPresent()
                && !peer.listenUrls().stream().allMatch(EtcdUrl::isTls)
                && !isBehindProxy;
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
