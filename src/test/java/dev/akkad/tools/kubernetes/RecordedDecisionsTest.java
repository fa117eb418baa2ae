package dev.akkad.tools.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.DecisionRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * Holds the chart's rules against the decisions of commit b57a0479. The record has the checksum of the transcript of
 * each {@link DrawnRelease}. After a deliberate change of a rule, compare the transcripts from before and after it.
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
        Set<Object> kinds = new HashSet<>();
        List<String> transcripts = new ArrayList<>();
        for (int seed = 0; seed < RELEASES; seed++) {
            transcripts.add(new DrawnRelease(seed, kinds).play());
        }
        List<List<String>> decided = transcripts.stream()
                .map(transcript -> List.of(checksum(transcript)))
                .toList();
        List<List<String>> recorded = DecisionRecord.recorded("chart", decided);
        for (int seed = 0; seed < RELEASES; seed++) {
            assertThat(decided.get(seed))
                    .as("seed %d:%n%s", seed, transcripts.get(seed))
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
