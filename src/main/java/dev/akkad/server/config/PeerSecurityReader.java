package dev.akkad.server.config;

import dev.akkad.server.config.SecurityReader.Port;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.tls.Protocols;
import dev.akkad.tls.TlsSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the TLS flags of the peer port. */
final class PeerSecurityReader {
    private static final Port PEER = new Port("peer", "peer-", "peer-cert-allowed-", "HTTP");

    private final SecurityReader common;
    private final FlagValues values;
    private final List<String> warnings;

    PeerSecurityReader(SecurityReader common, FlagValues values, List<String> warnings) {
        this.common = common;
        this.values = values;
        this.warnings = warnings;
    }

    TransportSecurity.@Nullable Side read(Protocols protocols) {
        List<EtcdUrl> listen = values.urls("listen-peer-urls");
        common.checkUrls(
                PEER,
                listen,
                url -> "cannot listen on TLS for " + url.address() + ": KeyFile and CertFile are not presented");
        if (listen.stream().noneMatch(EtcdUrl::isTls)) {
            return forDialling(listen, protocols);
        }
        boolean asks =
                common.isGiven("peer-trusted-ca-file") || common.hasFiles(PEER) && values.bool("peer-client-cert-auth");
        if (!asks && values.bool("peer-client-cert-auth")) {
            warnings.add(
                    "ignoring --peer-client-cert-auth: the self-signed certificates of --peer-auto-tls have no CA");
        }
        return common.side(PEER, listen, asks, false, protocols);
    }

    /** Other members may have https URLs. A member that needs no TLS itself starts whatever these flags say. */
    private TransportSecurity.@Nullable Side forDialling(List<EtcdUrl> listen, Protocols protocols) {
        try {
            if (common.hasCertificate(PEER)) {
                TransportSecurity.Side side = common.side(PEER, listen, false, false, protocols);
                return new TransportSecurity.Side(side.settings(), side.made(), true);
            }
            if (common.isGiven("peer-trusted-ca-file")) {
                TlsSettings settings = new TlsSettings(
                        common.files(PEER), false, false, common.allowed(PEER.allowedPrefix()), protocols, false);
                return new TransportSecurity.Side(settings, null, true);
            }
        } catch (IllegalArgumentException e) {
            warnings.add("cannot connect to peers with TLS: " + e.getMessage());
        }
        return null;
    }
}
