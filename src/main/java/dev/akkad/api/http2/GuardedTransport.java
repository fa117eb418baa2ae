package dev.akkad.api.http2;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.spi.transport.Transport;
import java.net.StandardSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Epoll where it is available, else NIO, with a {@link ConnectionLimiter} on every listener. The transport is the only
 * place where Vert.x lets us see a connection before its TLS handshake.
 */
public final class GuardedTransport implements io.vertx.core.transport.Transport {
    private final boolean isEpoll = EPOLL != null && EPOLL.available();
    private final ConnectionLimiter limiter;

    public GuardedTransport(ConnectionLimiter limiter) {
        this.limiter = limiter;
    }

    @Override
    public String name() {
        return (isEpoll ? EPOLL : NIO).name();
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
        return null;
    }

    @Override
    public Transport implementation() {
        return isEpoll ? new Epoll() : new Nio();
    }

    private void guard(NetServerOptions options, ServerBootstrap bootstrap) {
        bootstrap.handler(limiter.acceptor());
        if (!options.isSsl() && options.getSslEngineOptions() instanceof ListenTlsOptions optional) {
            bootstrap.childAttr(FirstBytes.OPTIONAL_TLS, optional.tls());
        }
    }

    private final class Epoll extends EpollTransport {
        @Override
        public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap bootstrap) {
            super.configure(options, domainSocket, bootstrap);
            guard(options, bootstrap);
        }
    }

    private final class Nio extends NioTransport {
        @Override
        public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap bootstrap) {
            super.configure(options, domainSocket, bootstrap);
            guard(options, bootstrap);
            if (options.isReusePort() && !domainSocket) { // Vert.x sets it for native transports only
                bootstrap.option(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
            }
        }
    }
}
