package dev.akkad.member.peer.port;

import dev.akkad.base.net.TcpKeepAlive;
import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Netty's channels for the client port and the peer port: native where the library loads, and otherwise NIO. */
public final class Sockets {
    private static final boolean IS_NATIVE = isEpollAvailable();

    private Sockets() {}

    private static boolean isEpollAvailable() {
        try {
            return Epoll.isAvailable();
        } catch (NoClassDefFoundError absent) {
            return false; // akkad-embed brings no native code
        }
    }

    public static IoHandlerFactory handlers() {
        return IS_NATIVE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    public static SocketAddress unix(String path) {
        return IS_NATIVE ? new DomainSocketAddress(path) : UnixDomainSocketAddress.of(path);
    }

    public static ChannelOption<Boolean> reusePort() {
        return IS_NATIVE ? UnixChannelOption.SO_REUSEPORT : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT);
    }

    /** Blocks while a name is looked up. */
    public static List<SocketAddress> lookUp(String url) throws UnknownHostException {
        if (PeerUrls.isUnix(url)) {
            return List.of(unix(PeerUrls.path(url)));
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
            ChannelFactory<Channel> sockets = IS_NATIVE ? EpollSocketChannel::new : NioSocketChannel::new;
            return bootstrap
                    .channelFactory((ChannelFactory<Channel>) () -> TcpKeepAlive.enable(sockets.newChannel()))
                    .option(ChannelOption.TCP_NODELAY, true);
        }
        return bootstrap.channelFactory(IS_NATIVE ? EpollDomainSocketChannel::new : NioDomainSocketChannel::new);
    }

    /** The caller enables {@link TcpKeepAlive} for each connection. */
    public static ServerBootstrap server(EventLoopGroup acceptor, EventLoopGroup loops, SocketAddress address) {
        ServerBootstrap bootstrap = new ServerBootstrap().group(acceptor, loops);
        if (address instanceof InetSocketAddress) {
            return bootstrap
                    .channelFactory(IS_NATIVE ? EpollServerSocketChannel::new : NioServerSocketChannel::new)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true);
        }
        return bootstrap.channelFactory(
                IS_NATIVE ? EpollServerDomainSocketChannel::new : NioServerDomainSocketChannel::new);
    }
}
