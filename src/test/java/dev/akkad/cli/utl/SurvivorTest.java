package dev.akkad.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SurvivorTest {
    @ParameterizedTest
    @CsvSource({
        "1, 11, 0, The member has more",
        "1, 10, 0, all that the backup has",
        "1, 8, 1, The backup has more",
        "1, 8, 2, may have as much",
        "2, 99, 0, you must choose"
    })
    void itIsComparedWithABackupOfRevisionTen(long history, long revision, int unstored, String verdict) {
        assertThat(new Survivor(new Position(0, Lineage.of(history, 0), revision), unstored)
                        .comparedWith(new Position(7, Lineage.of(1, 0), 10)))
                .contains(verdict);
    }
}
