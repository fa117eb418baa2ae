package dev.akkad.tools.backup;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.NavigableSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup with two indexed snapshots. */
final class SnapshotIndexTest {
    private static final Path SAMPLE = Path.of("src/test/resources/released-backups/format-1-indexed/backup");

    @TempDir
    private Path root;

    private Path backup;
    private Path restored;
    private NavigableSet<Name> indexes;

    @BeforeEach
    void copy() throws IOException {
        backup = root.resolve("backup");
        restored = root.resolve("out.db");
        try (Stream<Path> files = Files.walk(SAMPLE)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(SAMPLE.relativize(file)));
            }
        }
        indexes = new Repository(new DirectoryStorage(backup)).catalog().all(Name.Kind.INDEX);
    }

    @Test
    void theResultIsTheSameWithoutTheIndex() throws IOException {
        assertThat(restore()).doesNotContain("warning");
        byte[] indexed = Files.readAllBytes(restored);

        Files.delete(file(indexes.last()));

        assertThat(restore()).doesNotContain("warning");
        assertThat(restored).hasBinaryContent(indexed);
        akkadutl("backup", "verify", backup).ok();
    }

    /** Byte 20 is in the header, and the sixth from the end in the CRC. */
    @ParameterizedTest
    @CsvSource({"INDEX, 20", "INDEX, 200", "INDEX, -6", "SNAPSHOT, 20", "SNAPSHOT, 400", "SNAPSHOT, -6"})
    void aFlippedBitIsNamedAndNotRestored(Name.Kind kind, int at) throws IOException {
        Name name = kind == Name.Kind.INDEX ? indexes.last() : indexes.last().snapshot();
        byte[] bytes = Files.readAllBytes(file(name));
        bytes[Math.floorMod(at, bytes.length)] ^= 1;
        Files.write(file(name), bytes);

        assertSurvivesDamageTo(name);
    }

    @Test
    void theIndexOfAnotherSnapshotIsNotUsed() throws IOException {
        Files.copy(file(indexes.first()), file(indexes.last()), StandardCopyOption.REPLACE_EXISTING);

        assertSurvivesDamageTo(indexes.last());
    }

    private void assertSurvivesDamageTo(Name name) throws IOException {
        Shell.Result verified = akkadutl("backup", "verify", backup);
        assertThat(verified.stderr()).contains(name + " is damaged");
        assertThat(verified.exit()).isOne();
        assertThat(restore()).contains(name + " is damaged", "without the snapshot's index");
        assertThat(Files.readAllLines(SAMPLE.resolveSibling("hashes.txt")))
                .endsWith(akkadutl("hashkv", restored).ok());
    }

    private String restore() {
        Shell.Result result = akkadutl("backup", "restore", backup, restored);
        result.ok();
        return result.stderr();
    }

    private Path file(Name name) {
        return backup.resolve(name.toString());
    }
}
