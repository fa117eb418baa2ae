package dev.akkad.base.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.TooLongFrameException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Nothing counts or times these lines. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "a: b\r\n"})
    void whatStandsBetweenChunksIsShort(String repeated) {
        receive("POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n" + "1\r\na\r\n".repeat(5_000));
        receive(repeated.length() == 1 ? "1;" : "0\r\n");
        String kibibyte = repeated.repeat(1_024 / repeated.length());
        IntStream.range(0, 4).forEach(i -> receive(kibibyte));

        assertThatThrownBy(() -> IntStream.range(0, 5).forEach(i -> receive(kibibyte)))
                .isInstanceOf(TooLongFrameException.class);
    }
}
