package dev.akkad.member.peer.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.runtime.time.Clock;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IncomingLimitsTest {
    private long nanos;
    private final IncomingLimits limits = new IncomingLimits(
            new Clock() {
                @Override
                public long monotonicNanos() {
                    return nanos;
                }

                @Override
                public long monotonicMillis() {
                    return TimeUnit.NANOSECONDS.toMillis(nanos);
                }

                @Override
                public long wallMillis() {
                    return 0;
                }
            },
            Peer.SIZES);

    private EmbeddedChannel accepted() {
        EmbeddedChannel channel = new EmbeddedChannel();
        limits.accepted(channel);
        return channel;
    }

    @Test
    void oneAddressCannotUseUpTheHandshakesOfAnother() throws UnknownHostException {
        InetAddress flooder = InetAddress.getByName("127.0.0.2");
        for (int i = 0; i < IncomingLimits.HANDSHAKES_PER_SECOND_AND_ADDRESS; i++) {
            assertThat(limits.mayShakeHands(flooder)).isTrue();
        }

        assertThat(limits.mayShakeHands(flooder)).isFalse();
        assertThat(limits.mayShakeHands(InetAddress.getLoopbackAddress())).isTrue();
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(limits.mayShakeHands(flooder)).isTrue();
    }

    @Test
    void aConnectionThatDoesNotIdentifyItselfIsClosed() {
        EmbeddedChannel silent = accepted();
        EmbeddedChannel member = accepted();
        limits.admitted(member);

        for (EmbeddedChannel channel : List.of(silent, member)) {
            channel.advanceTimeBy(IncomingLimits.PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            channel.runPendingTasks();
        }

        assertThat(silent.isOpen()).isFalse();
        assertThat(member.isOpen()).isTrue();
    }

    @Test
    void theQuietestOfTooManyAdmittedConnectionsIsClosed() {
        List<EmbeddedChannel> all = Stream.generate(this::accepted)
                .limit(IncomingLimits.ADMITTED_MAX)
                .toList();
        all.forEach(limits::admitted);
        limits.active(all.get(0));

        limits.admitted(accepted());

        assertThat(all).filteredOn(channel -> !channel.isOpen()).containsExactly(all.get(1));
    }
}
