package dev.akkad.api.http2;

import dev.akkad.heap.HeapPool;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.Vertx;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.spi.transport.Transport;
import java.net.StandardSocketOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Epoll where it is available, else NIO, with a {@link ConnectionLimiter} on every listener, and a {@link Front} on
 * some. The transport is the only place where Vert.x lets us see a connection before its TLS handshake.
 */
public final class GuardedTransport implements io.vertx.core.transport.Transport {
    private final boolean isEpoll = EPOLL != null && EPOLL.available();
    private final ConnectionLimiter limiter;
    private final List<Front> fronts;
    private final AtomicInteger guarded = new AtomicInteger();

    /** What {@link LibraryHooks} finds in a Vert.x that uses this transport. */
    interface Guarding {
        /** How many listeners have got their guards. */
        int listeners();

        ConnectionLimiter limiter();
    }

    public GuardedTransport(ConnectionLimiter limiter, List<Front> fronts) {
        this.limiter = limiter;
        this.fronts = List.copyOf(fronts);
    }

    /**
     * Makes the connections of a Vert.x that has this transport draw from the heap's pool. Call it before it listens.
     */
    public static void countConnections(Vertx vertx, HeapPool heap) {
        if (((VertxInternal) vertx).transport() instanceof Guarding transport) {
            transport.limiter().countIn(heap);
        }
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
        bootstrap.handler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel listener) {
                listener.pipeline().addLast(Descriptors.OF_PROCESS.acceptor());
                fronts.stream()
                        .filter(front -> front.isAt(options.getHost(), options.getPort()))
                        .forEach(listener.pipeline()::addLast);
                listener.pipeline().addLast(limiter.acceptor(options.isSsl()));
                guarded.incrementAndGet();
            }
        });
        if (!options.isSsl() && options.getSslEngineOptions() instanceof ListenTlsOptions optional) {
            bootstrap.childAttr(FirstBytes.OPTIONAL_TLS, optional.tls());
        }
    }

    private final class Epoll extends EpollTransport implements Guarding {
        @Override
        public ConnectionLimiter limiter() {
            return limiter;
        }

        @Override
        public int listeners() {
            return guarded.get();
        }

        @Override
        public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap bootstrap) {
            super.configure(options, domainSocket, bootstrap);
            guard(options, bootstrap);
        }
    }

    private final class Nio extends NioTransport implements Guarding {
        @Override
        public ConnectionLimiter limiter() {
            return limiter;
        }

        @Override
        public int listeners() {
            return guarded.get();
        }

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
