package dev.akkad.base.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeldPrefaceTest implements HeadObserver {
    private static final String SETTINGS = "000000040000000000";
    private static final String INSIST = "000006040000000000" + "f0ad00000001";
    private static final String GET = "000003010500000001" + "828684";
    private static final String PING = "000008060000000000" + "0000000000000000";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> events = new ArrayList<>();
    private final HeldPreface preface = new HeldPreface(this, ended -> events.add("ended"));

    @Override
    public void onHeld() {
        events.add("held");
    }

    @Override
    public void onHeadIncomplete() {
        events.add("pending");
    }

    @BeforeEach
    void connect() {
        channel.pipeline().addLast(preface);
        HttpLimits limits = new HttpLimits(4096, 4096, 10, 1 << 20, 1 << 20, 100);
        preface.listenTo(Http2Codec.install(channel, limits, this, exchange -> {}));
        channel.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
        receive(SETTINGS + PING);
        assertThat(channel.outboundMessages()).isEmpty();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
    }

    private void assertReleased() {
        ByteBuf first = (ByteBuf) channel.outboundMessages().element();
        assertThat(first.getByte(3)).isEqualTo(Http2FrameTypes.SETTINGS);
        assertThat(first.getByte(4)).as("its flags").isZero();
        assertThat(events).containsExactly("held", "pending", "ended");
    }

    @Test
    void aReleaseSendsTheSettingsFirst() {
        preface.release();

        assertReleased();
    }

    @ParameterizedTest
    @ValueSource(strings = {GET, INSIST})
    void aClientCanEndTheHold(String frame) {
        receive(frame);

        assertReleased();
    }

    @Test
    void acknowledgementsDoNotPileUp() {
        receive(PING.repeat(100));

        assertReleased();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseSendsNothing(boolean isShutdown) {
        if (isShutdown) {
            channel.pipeline().fireUserEventTriggered(new Shutdown(60_000));
        } else {
            var unused = channel.pipeline().close();
        }
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(channel.outboundMessages()).isEmpty();
        assertThat(events).containsExactly("held", "ended");
    }
}
