package dev.akkad.member.peer.remote;

import akka.remote.artery.tcp.SSLEngineProvider;
import dev.akkad.base.tls.TlsContext;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import scala.Option;

/** Gives Artery an engine for each connection between members; certificates are checked within the handshake. */
final class PeerTls implements SSLEngineProvider {
    private final TlsContext tls;
    private final RelayedOrigins origins;
    private final PeerRejections rejections;

    /** @param seconds a monotonic clock */
    PeerTls(TlsContext tls, RelayedOrigins origins, LongSupplier seconds) {
        this.tls = tls;
        this.origins = origins;
        this.rejections = new PeerRejections(seconds);
    }

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        return new ReportingEngine(
                tls.serverEngine(), failure -> rejections.onInbound(null, failure), origins::admits, tls::isRevoked);
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        String host = PeerHost.ofAkka(hostname);
        return new ReportingEngine(
                tls.clientEngine(host, port),
                failure -> rejections.onOutbound(host + ":" + port, failure),
                (firstBytes, session) -> true,
                tls::isRevoked);
    }

    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return Option.empty();
    }
}
