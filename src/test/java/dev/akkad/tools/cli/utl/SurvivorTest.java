package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SurvivorTest {
    @ParameterizedTest
    @CsvSource({
        "1, 11, The member has more",
        "1, 10, all that the backup has",
        "1, 9, The backup has more",
        "2, 99, you must choose"
    })
    void itIsComparedWithABackupOfRevisionTen(long history, long revision, String verdict) {
        assertThat(new Survivor(new Position(0, Lineage.of(history, 0), revision))
                        .comparedWith(new Position(7, Lineage.of(1, 0), 10)))
                .contains(verdict);
    }
}
