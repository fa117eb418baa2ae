package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackupLocationTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {target: b, stale-after: 30s} | PT30S
            Stale-After: "2m" # a comment | PT2M
            target: b                     | PT15M
            stale-after: 25h              | PT15M
            stale-after: 0                | PT15M
            stale-after: soon             | PT15M
            stale-after: [1s]             | PT1S
            stale-after: {s: 1}           | PT15M
            [stale-after                  | PT15M
            just text                     | PT15M
            """)
    void theFirstReportIsDueWithinTheFilesShorterStaleAfter(String yaml, Duration expected) throws IOException {
        Path file = Files.writeString(directory.resolve("backup.yml"), yaml);

        assertThat(BackupLocation.firstReportWithin(file)).isEqualTo(expected);
    }

    @Test
    void aMissingFileStopsNoStart() {
        assertThat(BackupLocation.firstReportWithin(directory.resolve("none.yml")))
                .isEqualTo(Duration.ofMinutes(15));
    }
}
