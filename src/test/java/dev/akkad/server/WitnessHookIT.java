package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.SharesTheMachine;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No test here makes a request: opening a witness only reads its file. That takes the libraries in {@code target/s3},
 * which Maven copies after the unit tests.
 */
@SharesTheMachine
final class WitnessHookIT {
    @TempDir
    Path directory;

    private Optional<WitnessStore> open(String witness, String backup, String setting) throws IOException {
        Files.writeString(directory.resolve("witness.yml"), witness);
        Files.writeString(directory.resolve("backup.yml"), "target: " + backup);
        Path config = Files.writeString(directory.resolve("akkad.yml"), """
            paths-relative-to-file: true
            data-dir: var/data
            wal-dir: wal
            initial-cluster-state: existing
            witness-file: witness.yml
            backup-file: backup.yml
            """ + setting);
        return WitnessHook.open(ServerSettings.of(List.of("--config-file=" + config), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"unmounted, b", "b-witness, b", "s3://ops/prod-witness, s3://ops/prod", "s3://one, s3://other"})
    void aWitnessApartIsOpened(String witness, String backup) throws IOException {
        assertThat(open("target: " + witness, backup, "")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "b, b",
        "x/../b/w, b",
        "w, w/b",
        "var, b",
        "var/data/w, b",
        "wal, b",
        "/, b",
        "s3://ops/prod/w, s3://ops/prod/",
        "s3://ops, s3://ops/prod"
    })
    void anOverlapIsRefused(String witness, String backup) {
        assertThatThrownBy(() -> open("target: " + witness, backup, ""))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("overlaps");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | '' | names no directory or bucket",
                "{target: | '' | witness.yml",
                "target: nfs://nas/w | '' | must be a directory or s3://",
                "{target: w, s3-endpont: x} | '' | s3-endpont: there is no such flag",
                "{target: w, s3-sse: AES256} | '' | needs a target s3://",
                "target: w | pre-vote: false | needs --pre-vote",
                "target: w | unsafe-no-fsync: true | excludes --unsafe-no-fsync"
            })
    void aMistakeIsRefusedWithItsReason(String witness, String setting, String reason) {
        assertThatThrownBy(() -> open(witness, "b", setting))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("--witness-file", reason);
    }
}
