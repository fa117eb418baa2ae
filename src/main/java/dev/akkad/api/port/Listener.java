package dev.akkad.api.port;

import dev.akkad.api.call.ClientConnections;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.ListenAddress.Option;
import dev.akkad.base.net.TcpKeepAlive;
import dev.akkad.member.peer.port.Sockets;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** One listening socket. Its connections go to the port's event loops in turn. */
public final class Listener {
    /** The kernel lowers it to somaxconn, which is what etcd uses. */
    private static final int ACCEPT_BACKLOG = 65_535;

    private final PortThreads threads;
    private final ListenAddress address;
    private final ClientConnections connections;
    private final Site site;
    private final @Nullable ListenTls tls;
    private volatile @Nullable Channel socket;

    public Listener(PortThreads threads, ListenAddress address, ClientConnections connections, Site site) {
        this.threads = threads;
        this.address = address;
        this.connections = connections;
        this.site = site;
        this.tls = address.tls() == null ? null : new ListenTls(address.tls());
    }

    /**
     * Blocks while the host's name is looked up.
     *
     * @return the port, or {@link ListenAddress#UNIX}
     */
    public CompletableFuture<Integer> open(@Nullable Front front) {
        SocketAddress local =
                address.isUnix() ? Sockets.unix(address.host()) : new InetSocketAddress(address.host(), address.port());
        if (local instanceof InetSocketAddress inet && inet.isUnresolved()) {
            return CompletableFuture.failedFuture(new UnknownHostException("no such host: " + address.host()));
        }
        ServerBootstrap bootstrap = Sockets.server(threads.acceptor, threads.group, local)
                .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel listening) {
                        guard(listening, front);
                    }
                })
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        negotiate(connection);
                    }
                });
        if (address.has(Option.SHARED) && !address.isUnix()) {
            bootstrap.option(Sockets.reusePort(), true);
        }
        CompletableFuture<Integer> port = new CompletableFuture<>();
        ChannelFuture bound = bootstrap.bind(local);
        bound.addListener(done -> {
            if (done.isSuccess()) {
                port.complete(onBound(bound.channel()));
            } else {
                port.completeExceptionally(done.cause());
            }
        });
        return port;
    }

    private int onBound(Channel listening) {
        socket = listening;
        if (address.isUnix()) {
            listening.closeFuture().addListener(closed -> deleteFile());
        }
        return listening.localAddress() instanceof InetSocketAddress inet ? inet.getPort() : ListenAddress.UNIX;
    }

    /** Only the native transport deletes a unix socket's file by itself. */
    private void deleteFile() {
        try {
            Files.deleteIfExists(Path.of(address.host()));
        } catch (IOException e) {
            LoggerFactory.getLogger(Listener.class).warn("cannot delete the socket {}", address.host(), e);
        }
    }

    /** These see each connection on the acceptor's thread, before it costs more than its descriptor. */
    private void guard(Channel listening, @Nullable Front front) {
        listening.pipeline().addLast(Descriptors.OF_PROCESS.acceptor());
        if (front != null) {
            listening.pipeline().addLast(front);
        }
        listening.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                if (connections.admit((Channel) accepted)) {
                    context.fireChannelRead(accepted);
                } else {
                    ((Channel) accepted).unsafe().closeForcibly();
                }
            }
        });
    }

    private void negotiate(Channel connection) {
        PortLoop loop = threads.loopOf(connection);
        boolean requiresTls = tls != null && !address.has(Option.ALSO_PLAIN);
        ConnectionLimiter limiter = new ConnectionLimiter(loop, connection, requiresTls);
        TcpKeepAlive.enable(connection).pipeline().addLast(limiter);
        Negotiation negotiation = new Negotiation(connection, loop, limiter, site);
        if (tls != null && requiresTls) {
            negotiation.requireTls(tls);
        } else {
            negotiation.awaitFirstBytes(tls);
        }
    }

    /** Stops accepting. The connections stay open. */
    public CompletableFuture<Void> close() {
        Channel listening = socket;
        CompletableFuture<Void> closed = new CompletableFuture<>();
        if (listening == null || !listening.isOpen()) {
            closed.complete(null);
        } else {
            listening.close().addListener(done -> closed.complete(null));
        }
        return closed;
    }
}
