package dev.akkad.server.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SentMessagesTest {
    private long now;
    private final SentMessages sent = new SentMessages(() -> now);

    private void sendMany() {
        Bytes entries = Bytes.wrap(new byte[1 << 20]);
        IntStream.range(0, 1_000).forEach(i -> sent.add(2, entries));
    }

    @Test
    void keepsAFewAndOnlyWhileSomebodyAsks() {
        sendMany();
        assertThat(sent.recent(true)).isEmpty();
        sendMany();
        assertThat(sent.recent(true)).hasSize(SentMessages.KEPT_MAX);
        now += SentMessages.KEPT_MILLIS + 1;
        sendMany();
        assertThat(sent.recent(true)).isEmpty();
    }
}
