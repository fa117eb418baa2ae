package dev.akkad.api.http2;

import io.netty.handler.ssl.SslContext;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;

/** Makes Vert.x use our {@link ListenTls}, whatever else its options say. */
public final class ListenTlsOptions extends SSLEngineOptions {
    private final ListenTls tls;

    public ListenTlsOptions(ListenTls tls) {
        this.tls = tls;
        // A handshake's cryptography takes a millisecond, as long as fifty puts: keep it off the event loop.
        setUseWorkerThread(true);
    }

    @Override
    public SSLEngineOptions copy() {
        return new ListenTlsOptions(tls);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new SslContextFactory() {
            @Override
            public SslContext create() {
                return tls;
            }
        };
    }

    ListenTls tls() {
        return tls;
    }
}
