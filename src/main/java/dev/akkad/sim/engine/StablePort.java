package dev.akkad.sim.engine;

import dev.akkad.base.net.TcpKeepAlive;
import dev.akkad.embed.AkkadException;
import dev.akkad.member.peer.port.Relay;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The address of one member for as long as the cluster lives. It is bound once, so nobody can take it between a kill
 * and a restart. It relays to the client port of the current incarnation, and resets connections while there is none.
 */
final class StablePort {
    static final String HOST = "127.0.0.1";

    private static final int BACKLOG = 1024;

    private final EventLoop loop;
    private final Channel listener;
    /** For each client's connection, the one to the member. On the loop only, like {@link #target}. */
    private final Map<Channel, Channel> connections = new HashMap<>();

    private @Nullable InetSocketAddress target;
    private boolean isCut;

    /** @param port 0 = any free one */
    StablePort(EventLoop loop, int port) {
        this.loop = loop;
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel client) {
                        accept(client);
                    }
                })
                .bind(HOST, port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new AkkadException(
                    "cannot listen on " + HOST + ":" + port + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        this.listener = bound.channel();
    }

    int port() {
        return address().getPort();
    }

    private InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    private void accept(Channel client) {
        TcpKeepAlive.enable(client);
        if (target == null) {
            reset(client);
            return;
        }
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(new Relay((channel, failure) -> reset(client), client))
                .connect(target);
        Channel member = TcpKeepAlive.enable(attempt.channel());
        client.pipeline().addLast(new Relay((channel, failure) -> reset(client), member));
        client.pipeline().addFirst(new ReadGate());
        member.pipeline().addFirst(new ReadGate());
        connections.put(client, member);
        client.closeFuture().addListener(closed -> connections.remove(client));
        attempt.addListener(done -> {
            if (done.isSuccess() && client.isOpen()) {
                client.config().setAutoRead(true);
            } else {
                reset(client);
                var unused = member.close();
            }
        });
    }

    private static void reset(Channel client) {
        if (client.isOpen()) {
            client.config().setOption(ChannelOption.SO_LINGER, 0);
            var unused = client.close();
        }
    }

    /** Relays to this port of loopback from now on. */
    void relayTo(int port) {
        loop.submit(() -> target = new InetSocketAddress(address().getAddress(), port))
                .syncUninterruptibly();
    }

    /** Breaks all connections, and every new one until {@link #relayTo}. */
    void refuse() {
        loop.submit(() -> {
                    target = null;
                    List.copyOf(connections.keySet()).forEach(StablePort::reset);
                })
                .syncUninterruptibly();
    }

    /** While it is cut, nothing is read from either side, so data and closes wait in the kernel. */
    void setCut(boolean cut) {
        loop.submit(() -> {
                    isCut = cut;
                    connections.forEach((client, member) -> {
                        if (member.isActive()) { // otherwise both begin to read once it has connected
                            restartReading(client);
                            restartReading(member);
                        }
                    });
                })
                .syncUninterruptibly();
    }

    void breakIfCut() {
        loop.submit(() -> {
                    if (isCut) {
                        List.copyOf(connections.keySet()).forEach(StablePort::reset);
                    }
                })
                .syncUninterruptibly();
    }

    /** Withdraws the pending read, and asks the {@link ReadGate} for a new one. */
    private static void restartReading(Channel channel) {
        channel.config().setAutoRead(false).setAutoRead(true);
    }

    private final class ReadGate extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            if (!isCut) {
                context.read();
            }
        }
    }

    /** Breaks one connection. @param remote {@code host:port} of its relay, as the member sees it */
    void breakConnection(String remote) {
        loop.execute(() -> Map.copyOf(connections).forEach((client, member) -> {
            if (member.localAddress() instanceof InetSocketAddress own && remote.endsWith(":" + own.getPort())) {
                reset(client);
            }
        }));
    }

    void close() {
        refuse();
        listener.close().syncUninterruptibly();
    }
}
