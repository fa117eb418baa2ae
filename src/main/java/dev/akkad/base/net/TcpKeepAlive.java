package dev.akkad.base.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * Sends TCP keep-alive probes with etcd's timing. The kernel's default is a first probe after two hours, by when a NAT
 * or a firewall has silently dropped a quiet connection.
 */
public final class TcpKeepAlive {
    private static final int IDLE_SECONDS = 30;
    private static final int INTERVAL_SECONDS = 15;
    private static final int PROBES = 9;

    /** A test that embeds akkad in a module may lack it. Its connections then keep the kernel's timing. */
    private static final boolean HAS_NIO_OPTIONS =
            ModuleLayer.boot().findModule("jdk.net").isPresent();

    private TcpKeepAlive() {}

    /** Returns the channel. A unix socket is left as it is. */
    public static <C extends Channel> C enable(C channel) {
        if (channel instanceof SocketChannel) {
            try {
                enable(channel.config(), channel instanceof NioSocketChannel);
            } catch (ChannelException reset) {
                // The peer has reset the connection already, which its first read will report.
            }
        }
        return channel;
    }

    private static void enable(ChannelConfig config, boolean isNio) {
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        if (isNio && HAS_NIO_OPTIONS) {
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), INTERVAL_SECONDS);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
        } else if (!isNio) {
            config.setOption(EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS);
            config.setOption(EpollChannelOption.TCP_KEEPINTVL, INTERVAL_SECONDS);
            config.setOption(EpollChannelOption.TCP_KEEPCNT, PROBES);
        }
    }
}
