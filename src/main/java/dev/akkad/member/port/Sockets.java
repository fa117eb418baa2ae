package dev.akkad.member.port;

import dev.akkad.member.remote.PeerUrls;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Netty's channels for a peer URL: native where the client port's are, so that both warm up the same code. */
public final class Sockets {
    private static final boolean IS_NATIVE = Epoll.isAvailable();

    private Sockets() {}

    static IoHandlerFactory handlers() {
        return IS_NATIVE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** Blocks while a name is looked up. */
    public static List<SocketAddress> lookUp(String url) throws UnknownHostException {
        if (PeerUrls.isUnix(url)) {
            String path = PeerUrls.path(url);
            return List.of(IS_NATIVE ? new DomainSocketAddress(path) : UnixDomainSocketAddress.of(path));
        }
        String address = PeerUrls.path(url);
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        return Arrays.stream(InetAddress.getAllByName(address.substring(0, colon)))
                .<SocketAddress>map(host -> new InetSocketAddress(host, port))
                .toList();
    }

    public static Bootstrap client(EventLoop loop, SocketAddress target) {
        Bootstrap bootstrap = new Bootstrap().group(loop).disableResolver();
        if (target instanceof InetSocketAddress) {
            return bootstrap
                    .channelFactory(IS_NATIVE ? EpollSocketChannel::new : NioSocketChannel::new)
                    .option(ChannelOption.TCP_NODELAY, true);
        }
        return bootstrap.channelFactory(IS_NATIVE ? EpollDomainSocketChannel::new : NioDomainSocketChannel::new);
    }

    static ServerBootstrap server(EventLoop loop, SocketAddress address) {
        ServerBootstrap bootstrap = new ServerBootstrap().group(loop, loop);
        if (address instanceof InetSocketAddress) {
            return bootstrap
                    .channelFactory(IS_NATIVE ? EpollServerSocketChannel::new : NioServerSocketChannel::new)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    // An acceptor never writes first, and would not notice that the dialler's machine is gone.
                    .childOption(ChannelOption.SO_KEEPALIVE, true);
        }
        return bootstrap.channelFactory(
                IS_NATIVE ? EpollServerDomainSocketChannel::new : NioServerDomainSocketChannel::new);
    }
}
