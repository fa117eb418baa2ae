package dev.akkad.api.port;

import dev.akkad.base.tls.BoringSsl;
import dev.akkad.base.tls.ClientHello;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.base.tls.TlsSettings;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/**
 * The TLS of a listener. Each connection gets a new engine with the current certificates, offering HTTP/2 and HTTP/1.1.
 * Its hello decides between BoringSSL and the JDK.
 */
final class ListenTls {
    private static final String UNIX = "unix";
    private static final ApplicationProtocolConfig ALPN = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final TlsContext tls;
    private final BoringSsl boringSsl;
    private final RejectionLog rejections = new RejectionLog();

    ListenTls(TlsContext tls) {
        this.tls = tls;
        this.boringSsl = tls.boringSsl(ALPN.supportedProtocols());
    }

    /** @param tasks for the cryptography, which takes as long as fifty puts and would hold up the event loop */
    SslHandler handler(ClientHello hello, Channel channel, Executor tasks) {
        InetSocketAddress inet = channel.remoteAddress() instanceof InetSocketAddress address ? address : null;
        String host = inet == null ? UNIX : inet.getHostString();
        String remote = inet == null ? UNIX : host + ":" + inet.getPort();
        SslHandler preferred = boringSsl.accept(hello, host, tasks);
        SslHandler handler = preferred != null ? preferred : new SslHandler(jdk().newEngine(channel.alloc()), tasks);
        handler.setHandshakeTimeoutMillis(PendingClients.CROWD_PATIENCE * ConnectionLimiter.TIMEOUT_MILLIS);
        var unused = handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                rejections.onFailure(remote, done.cause());
            }
        });
        tls.closeOnRevocation(channel, handler);
        return handler;
    }

    private SslContext jdk() {
        TlsSettings settings = tls.settings();
        return new JdkSslContext(
                tls.serverContext(),
                false,
                settings.protocols().suites(),
                IdentityCipherSuiteFilter.INSTANCE,
                ALPN,
                settings.asksForCertificate() ? ClientAuth.REQUIRE : ClientAuth.NONE,
                settings.protocols().versions().toArray(String[]::new),
                false);
    }
}
