package dev.akkad.server.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.server.flags.LogRotation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditFileTest {
    private static final LogRotation SMALL = new LogRotation(10, 0, 0, false, true);

    @TempDir
    Path directory;

    private static void append(AuditFile file, String lines) throws IOException {
        file.append(lines.getBytes(UTF_8));
        file.sync();
    }

    @Test
    void rotatedAndCompressedFilesStayPrivateAndAreReadNewestFirst() throws IOException {
        File made = directory.resolve("made").toFile();
        AuditFile file = AuditFile.open(made.toPath().resolve("audit.jsonl"), SMALL);
        append(file, "the first\n");
        append(file, "second\n");
        Eventually.holds(
                "the backup is compressed", () -> made.list((in, name) -> name.endsWith(".jsonl")).length == 1);

        List<String> read = new ArrayList<>();
        file.read(in -> read.add(new String(in.readAllBytes(), UTF_8)));

        assertThat(read).containsExactly("second\n", "the first\n");
        assertThat(made.listFiles())
                .hasSize(2)
                .allSatisfy(
                        each -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each.toPath())))
                                .isEqualTo("rw-------"));
    }

    @Test
    void aTornLineIsEndedAndADeletedFileIsMadeAgain() throws IOException {
        Path path = Files.writeString(directory.resolve("audit.jsonl"), "to");
        AuditFile file = AuditFile.open(path, SMALL);

        append(file, "a\n");
        assertThat(path).hasContent("to\na\n");
        Files.delete(path);
        append(file, "b\n");
        assertThat(path).hasContent("b\n");
    }
}
