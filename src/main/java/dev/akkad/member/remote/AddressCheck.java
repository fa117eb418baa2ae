package dev.akkad.member.remote;

import dev.akkad.tls.Origins;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** What becomes of a peer that connects from an address that its certificate does not name. */
public enum AddressCheck {
    SKIP,
    /** The default: former releases did not check, so a refusal could cost an upgraded cluster its majority. */
    LOG,
    REFUSE;

    /** Whether the connection may go on. Blocks while the certificate's names are looked up. */
    public boolean admits(SSLSession session, InetSocketAddress origin, PeerRejections log) {
        Optional<String> flaw = this == SKIP ? Optional.empty() : Origins.flaw(session, origin.getAddress());
        if (flaw.isPresent() && this == REFUSE) {
            log.onInbound(origin, new SSLException(flaw.get()));
            return false;
        }
        flaw.ifPresent(log::onUncertifiedAddress);
        return true;
    }
}
