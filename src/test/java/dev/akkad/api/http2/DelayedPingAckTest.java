package dev.akkad.api.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DelayedPingAckTest {
    private final EmbeddedChannel channel =
            new EmbeddedChannel(new DelayedPingAck(), new ChannelInboundHandlerAdapter());

    @BeforeEach
    void answerAFirstPing() {
        channel.freezeTime();
        writePing(true);
        assertThat(sent()).isOne();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void writePing(boolean isAck) {
        ChannelHandlerContext codec = channel.pipeline().lastContext();
        var unused = new DefaultHttp2FrameWriter().writePing(codec, isAck, 7, codec.newPromise());
        codec.flush();
    }

    private void writeResponse() {
        var unused = channel.write(Unpooled.wrappedBuffer(new byte[17]));
    }

    private void passTheDelay() {
        channel.advanceTimeBy(DelayedPingAck.DELAY_NANOS, TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }

    /** Frames since the last call. */
    private int sent() {
        int frames = channel.outboundMessages().size();
        channel.releaseOutbound();
        return frames;
    }

    @Test
    void aBusyClientsAckLeavesWithTheNextResponse() {
        writePing(true);
        assertThat(sent()).isZero();

        writeResponse();
        channel.flush();
        assertThat(sent()).isEqualTo(2);
    }

    @Test
    void withoutAResponseItLeavesAfterTheDelayEachTime() {
        for (int round = 0; round < 2; round++) {
            writePing(true);
            assertThat(sent()).isZero();
            passTheDelay();
            assertThat(sent()).isOne();

            writePing(true);
            assertThat(sent()).as("a ping after a pause").isOne();
        }
    }

    @Test
    void nothingElseWaits() {
        writeResponse();
        writePing(true);
        assertThat(sent()).isEqualTo(2);

        writePing(false);
        assertThat(sent()).isOne();

        writePing(true);
        writePing(true);
        assertThat(sent()).isEqualTo(2);
    }
}
