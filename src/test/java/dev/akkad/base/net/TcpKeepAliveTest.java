package dev.akkad.base.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class TcpKeepAliveTest {
    @Test
    void nioProbesAsEtcdDoes() {
        assertProbes(
                new NioSocketChannel(),
                List.of(
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void epollProbesAsEtcdDoes() {
        Epoll.ensureAvailability();
        assertProbes(
                new EpollSocketChannel(),
                List.of(
                        EpollChannelOption.TCP_KEEPIDLE,
                        EpollChannelOption.TCP_KEEPINTVL,
                        EpollChannelOption.TCP_KEEPCNT));
    }

    private static void assertProbes(Channel channel, List<ChannelOption<Integer>> idleIntervalAndCount) {
        try {
            TcpKeepAlive.enable(channel);

            assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
            assertThat(idleIntervalAndCount.stream().map(channel.config()::getOption))
                    .containsExactly(30, 15, 9);
        } finally {
            channel.unsafe().closeForcibly();
        }
    }
}
