package dev.akkad.api.http2;

import dev.akkad.tls.BoringSsl;
import dev.akkad.tls.TlsContext;
import dev.akkad.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * The TLS of a listener as a Netty context. Each connection gets a new engine with the current certificates, offering
 * HTTP/2 and HTTP/1.1. Its hello decides between BoringSSL and the JDK.
 */
public final class ListenTls extends SslContext {
    private static final ApplicationProtocolConfig ALPN = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final TlsContext tls;
    private final BoringSsl boringSsl;
    private final RejectionLog rejections;

    public ListenTls(TlsContext tls, RejectionLog rejections) {
        this.tls = tls;
        this.boringSsl = tls.boringSsl(ALPN.supportedProtocols());
        this.rejections = rejections;
    }

    private SslContext now() {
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

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return tls.settings().protocols().suites();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's own interface asks for it
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return now().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return now().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
        return now().newEngine(allocator, peerHost, peerPort);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return now().sessionContext();
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor tasks) {
        return handler(allocator, "unix", "unix", tasks);
    }

    @Override
    protected SslHandler newHandler(
            ByteBufAllocator allocator, String peerHost, int peerPort, boolean startTls, Executor tasks) {
        return handler(allocator, peerHost, peerHost + ":" + peerPort, tasks);
    }

    private SslHandler handler(ByteBufAllocator allocator, String host, String remote, Executor tasks) {
        return HelloReader.placeholder(hello -> {
            SslHandler preferred = boringSsl.accept(hello, host, tasks);
            return watched(preferred != null ? preferred : new SslHandler(newEngine(allocator), tasks), remote);
        });
    }

    private SslHandler watched(SslHandler handler, String remote) {
        handler.setHandshakeTimeoutMillis(PendingClients.CROWD_PATIENCE * ConnectionLimiter.TIMEOUT_MILLIS);
        var unused = handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                rejections.onFailure(remote, done.cause());
            }
        });
        return handler;
    }
}
