package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class LiveObjectsTest {
    @Test
    void aBufferThatFillsLeavesTheCountsLevel() {
        assertThat(withTokens(900)).isEqualTo(withTokens(100)).containsEntry("java.lang.String", 4700L);
    }

    @Test
    void elementsBeyondTheCapacityCountWithWhatTheyOwn() {
        assertThat(withTokens(1300))
                .containsEntry("dev.akkad.member.client.auth.Jwt$Verified", 300L)
                .containsEntry("java.util.LinkedHashMap$Entry", 370L)
                .containsEntry("java.lang.String", 5600L);
    }

    @Test
    void theChartsSamplesOwnTheirLists() {
        assertThat(withSamples(900)).isEqualTo(withSamples(100)).containsEntry("[Ljava.lang.Object;", 11_000L);
        assertThat(withSamples(1200)).containsEntry("[Ljava.lang.Object;", 11_300L);
    }

    private static Map<String, Long> withSamples(int samples) {
        String histogram = """
                   1:          %d         900000  [Ljava.lang.Object; (java.base@17)
                   2:          %d          40000  java.util.ImmutableCollections$ListN (java.base@17)
                   3:          %d          50000  dev.akkad.api.console.Sample
                """.formatted(11_000 + samples, 400 + samples, samples);
        return LiveObjects.count(histogram, 0);
    }

    private static Map<String, Long> withTokens(int tokens) {
        String histogram = """
                 num     #instances         #bytes  class name (module)
                -------------------------------------------------------
                   1:          %d         700000  [B (java.base@17)
                   2:          %d         120000  java.lang.String (java.base@17)
                   3:          %d          40000  java.util.LinkedHashMap$Entry (java.base@17)
                   4:          %d          32000  dev.akkad.member.client.auth.Jwt$Verified
                """.formatted(6000 + 3 * tokens, 5000 + 3 * tokens, 70 + tokens, tokens);
        return LiveObjects.count(histogram, 300);
    }
}
