package dev.akkad.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * Holds the chart's rules against the decisions of commit b57a0479. Line N of the record is the checksum of the
 * transcript of the {@link DrawnRelease} with seed N, counted from 0. After a deliberate change of a rule, compare the
 * transcripts from before and after it, and write the record anew from {@link #checksum}.
 */
final class RecordedDecisionsTest {
    private static final int RELEASES = 1_000;

    static String checksum(String transcript) {
        CRC32 sum = new CRC32();
        sum.update(transcript.getBytes(UTF_8));
        return "%08x".formatted(sum.getValue());
    }

    @Test
    void drawnReleasesAreDecidedAsRecorded() throws IOException {
        List<String> recorded;
        try (InputStream in = getClass().getResourceAsStream("/chart/decisions.txt")) {
            recorded = new String(in.readAllBytes(), UTF_8).lines().toList();
        }
        Set<Object> kinds = new HashSet<>();
        for (int seed = 0; seed < RELEASES; seed++) {
            String transcript = new DrawnRelease(seed, kinds).play();
            assertThat(checksum(transcript))
                    .as("seed %d:%n%s", seed, transcript)
                    .isEqualTo(recorded.get(seed));
        }
        assertThat(kinds)
                .containsAll(Stream.of(
                                StartRule.Decision.class,
                                StartRule.Reason.class,
                                ClusterRule.Decision.class,
                                ClusterRule.Progress.class,
                                UpdateRule.Decision.class)
                        .flatMap(RecordedDecisionsTest::kindsOf)
                        .toList());
    }

    private static Stream<Object> kindsOf(Class<?> type) {
        if (type.isEnum()) {
            return Stream.of((Object[]) type.getEnumConstants());
        }
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(RecordedDecisionsTest::kindsOf)
                : Stream.of(type);
    }
}
