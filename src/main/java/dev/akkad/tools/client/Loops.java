package dev.akkad.tools.client;

import dev.akkad.base.net.TcpKeepAlive;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** The event loops of a client; opens its connections. */
public final class Loops implements AutoCloseable {
    private static final int CONNECT_MILLIS_MAX = 5_000;

    private final EventLoopGroup group;
    private final Class<? extends Channel> channel;

    /** For many connections: uses epoll where available. */
    public Loops(int threads) {
        this(threads, "bench", Epoll.isAvailable());
    }

    private Loops(int threads, String name, boolean epoll) {
        var factory = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), factory);
        channel = epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** One thread and no native library, for a fast start. */
    public static Loops light(String name) {
        return new Loops(1, name, false);
    }

    public EventLoop next() {
        return group.next();
    }

    /**
     * Completes when the server has sent its SETTINGS, or fails with the reason.
     *
     * @param tls null for plain text
     */
    public CompletableFuture<Connection> connect(Endpoint endpoint, @Nullable SSLContext tls, EventLoop loop) {
        InetSocketAddress address = new InetSocketAddress(endpoint.host(), endpoint.port());
        SSLEngine engine = tls == null ? null : engine(tls, endpoint.host(), endpoint.port());
        Connection connection = dial(address, endpoint.toString(), engine, CONNECT_MILLIS_MAX, loop);
        loop.execute(connection::insist);
        return connection.ready();
    }

    static SSLEngine engine(SSLContext tls, String host, int port) {
        SSLEngine engine = tls.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** A member that cannot serve yet leaves the connection waiting, unless it insists. */
    Connection dial(SocketAddress address, String authority, @Nullable SSLEngine tls, int millisMax, EventLoop loop) {
        Connection connection = new Connection(tls == null ? "http" : "https", authority);
        boolean isFile = address instanceof UnixDomainSocketAddress;
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(isFile ? NioDomainSocketChannel.class : channel)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millisMax)
                .handler(tls == null ? connection : new Secured(tls, connection));
        if (!isFile) {
            bootstrap.option(ChannelOption.TCP_NODELAY, true);
        }
        ChannelFuture attempt = bootstrap.connect(address);
        TcpKeepAlive.enable(attempt.channel());
        attempt.addListener(done -> {
            if (!done.isSuccess()) {
                connection.ready().completeExceptionally(done.cause());
            }
        });
        return connection;
    }

    /** Puts TLS in front of the connection. */
    private static final class Secured extends ChannelInitializer<Channel> {
        private final SSLEngine engine;
        private final Connection connection;

        private Secured(SSLEngine engine, Connection connection) {
            this.engine = engine;
            this.connection = connection;
        }

        @Override
        protected void initChannel(Channel channel) {
            channel.pipeline().addLast(new SslHandler(engine), connection);
        }
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
