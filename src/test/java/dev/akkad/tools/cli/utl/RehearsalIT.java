package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal as a process, because only that can get a signal. */
@Group.Backup
final class RehearsalIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path SAMPLE = Path.of("src/test/resources/released-backups/c37a5dea/backup");

    @TempDir
    private Path root;

    /** An object that is a named pipe holds the rehearsal in a read that ignores interrupts, as a hung share would. */
    @Test
    void aSignalDeletesThePrivateDirectoryEvenWhileTheStorageHangs() throws IOException {
        Path backup = root.resolve("backup");
        Path work = Files.createDirectory(root.resolve("work"));
        String script = "cp -r \"$0\" \"$1\" && cd \"$1\"/000001 && f=$(ls *.db.gz) && rm $f && mkfifo $f";
        Shell.run(LIMIT, Map.of(), List.of("sh", "-c", script, SAMPLE.toString(), backup.toString()))
                .ok();
        String akkadutl = Program.CHECKOUT.resolve("bin/akkadutl").toString();
        ProcessBuilder command = new ProcessBuilder(
                        akkadutl, "backup", "rehearse", backup.toString(), "--work-dir=" + work)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("log").toFile());
        command.environment().put("AKKAD_NO_BUILD", "1");
        Process process = command.start();
        try {
            Eventually.holds("the rehearsal has its directory", LIMIT, () -> hasDirectory(work));
            Path scratch = Directories.list(work, Files::isDirectory).get(0);
            assertThat(Files.getPosixFilePermissions(scratch)).isEqualTo(PosixFilePermissions.fromString("rwx------"));

            Shell.signal("TERM", process.pid());

            assertThat(Shell.ends(process, LIMIT)).isTrue();
            assertThat(process.exitValue()).isNotZero();
            assertThat(work).isEmptyDirectory();
        } finally {
            Shell.destroy(process);
        }
    }

    private static boolean hasDirectory(Path work) {
        return work.toFile().listFiles(file -> file.isDirectory()).length > 0;
    }
}
