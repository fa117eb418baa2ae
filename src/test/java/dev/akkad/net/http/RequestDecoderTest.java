package dev.akkad.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RequestDecoderTest {
    private boolean isHeadIncomplete;
    private final EmbeddedChannel channel =
            new EmbeddedChannel(new RequestDecoder(HttpLimits.OF_PAGES, new HeadObserver() {
                @Override
                public void onHeadIncomplete() {
                    isHeadIncomplete = true;
                }
            }));

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
    }

    @Test
    void anEmptyLineAfterABodyBeginsNoHead() {
        receive("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 2\r\n\r\n{}\r\n");
        assertThat(isHeadIncomplete).isFalse();

        receive("G");
        assertThat(isHeadIncomplete).isTrue();
    }

    @Test
    void manyEmptyLinesBeginAHead() {
        receive("GET / HTTP/1.1\r\nHost: h\r\n\r\n");

        for (int i = 0; i < 3; i++) {
            receive("\r\n");
        }

        assertThat(isHeadIncomplete).isTrue();
    }
}
