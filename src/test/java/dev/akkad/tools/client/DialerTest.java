package dev.akkad.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keep-alive pings, on a channel whose clock the test advances. */
final class DialerTest {
    private static final int INTERVAL_SECONDS = 10;

    private final Connection connection = new Connection("http", "here:1");
    private final EmbeddedChannel channel = new EmbeddedChannel(connection);
    private final List<String> errors = new ArrayList<>();
    private final Exchange call = new Exchange() {
        @Override
        protected String path() {
            return "/a.B/C";
        }

        @Override
        protected boolean unary() {
            return false;
        }

        @Override
        protected int requestLength() {
            return 0;
        }

        @Override
        protected void writeRequest(ByteBuf out) {}

        @Override
        protected void message(ByteBuf buffer, int length) {}

        @Override
        protected void ended(GrpcCode status, String text) {
            errors.add(text);
        }
    };

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    /** Asks for a ping every 2 s, akkadctl's default, which is raised to the minimum interval. */
    private void keepAlive(int timeoutSeconds) {
        keepAlive(Duration.ofSeconds(2), Duration.ofSeconds(timeoutSeconds));
    }

    private void keepAlive(Duration time, Duration timeout) {
        channel.freezeTime();
        channel.releaseOutbound(); // the preface
        ClientSettings settings = new ClientSettings(List.of(), null, Login.NONE, Duration.ZERO, time, timeout);
        new Dialer(settings, null).schedulePing(connection);
    }

    /** Advances the clock and returns the number of pings sent meanwhile. */
    private int pingsWithin(int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
            channel.runPendingTasks();
        }
        int pings = 0;
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            while (out.isReadable()) {
                int length = out.readMedium();
                pings += out.readByte() == Frame.PING ? 1 : 0;
                out.skipBytes(1 + 4 + length); // flags, stream id, payload
            }
            out.release();
        }
        return pings;
    }

    @Test
    void pingsOnlyWhileACallIsOpen() {
        keepAlive(6);
        assertThat(pingsWithin(3 * INTERVAL_SECONDS)).isZero();

        connection.open(call);
        assertThat(pingsWithin(INTERVAL_SECONDS - 1)).isZero();
        assertThat(pingsWithin(1)).isOne();

        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        connection.cancel(call);
        assertThat(pingsWithin(3 * INTERVAL_SECONDS)).isZero();
        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void aKeepAliveTimeOfZeroSendsNoPings() {
        keepAlive(Duration.ZERO, Duration.ofSeconds(6));
        connection.open(call);

        assertThat(pingsWithin(3 * INTERVAL_SECONDS)).isZero();
    }

    @Test
    void anyByteCountsAsTheAnswerToAPing() {
        keepAlive(6);
        connection.open(call);
        assertThat(pingsWithin(INTERVAL_SECONDS)).isOne();

        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));

        assertThat(pingsWithin(6 + INTERVAL_SECONDS)).isOne();
        assertThat(errors).isEmpty();
    }

    /** A timeout of 0 means 20 s, as in gRPC for Go. */
    @ParameterizedTest
    @CsvSource({"6, 6", "0, 20"})
    void anUnansweredPingEndsTheCallAfterTheTimeout(int timeoutSeconds, int waitedSeconds) {
        keepAlive(timeoutSeconds);
        connection.open(call);
        assertThat(pingsWithin(INTERVAL_SECONDS + waitedSeconds - 1)).isOne();
        assertThat(errors).isEmpty();

        assertThat(pingsWithin(1)).isZero();

        assertThat(errors).containsExactly("keepalive ping failed to receive ACK within timeout");
    }

    @Test
    void aPortThatAnswersInHttp1IsNamedAsSuch() {
        connection.open(call);

        channel.writeInbound(Unpooled.copiedBuffer("HTTP/1.1 400 Bad Request\r\n\r\n", UTF_8));

        assertThat(errors).containsExactly("this port speaks HTTP/1, not gRPC: use the member's client URL");
    }
}
