package dev.akkad.tools.training.akkadctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How often the launcher creates akkadctl's class-data archive. A fake {@code java} records its arguments. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Slow
final class ToolsArchiveTest {
    private static final String JAVA = """
            #!/bin/sh
            echo "$*" >>"$CALLS"
            case "$*" in *dev.akkad.tools.training.akkadctl.Training*) ;; *) exit 0 ;; esac
            # The gate is in the test's temporary directory, so this ends with the test at the latest.
            while [ -e "$GATE" ]; do sleep 0.1; done
            for argument; do
              case $argument in -XX:AOTCacheOutput=*) echo made >"${argument#*=}" ;; esac
            done
            """;

    @TempDir
    Path root;

    private Path calls;
    private Path archive;

    @BeforeEach
    void install() throws IOException {
        Path home = Files.createDirectories(root.resolve("akkad"));
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.copy(Path.of("bin/akkad"), bin.resolve("akkad"));
        Files.createSymbolicLink(bin.resolve("jvm"), Path.of("bin/jvm").toAbsolutePath());
        Files.createSymbolicLink(bin.resolve("akkadctl"), Path.of("akkad"));
        Files.setPosixFilePermissions(bin.resolve("akkad"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(home.resolve("lib"));
        Path jar = Files.writeString(home.resolve("akkad.jar"), "");
        Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
        Files.writeString(home.resolve("edition"), "edition\n");
        Path java = Files.createDirectories(root.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        calls = Files.writeString(root.resolve("calls"), "");
        archive = root.resolve("cache/archive/edition-" + place(home) + "-ctl-25.0.1.aot");
    }

    /** What the launcher calls an installation's directory. */
    private static String place(Path home) throws IOException {
        Process sum = new ProcessBuilder(
                        "sh", "-c", "echo \"$0\" | cksum", home.toRealPath().toString())
                .start();
        return new String(sum.getInputStream().readAllBytes(), UTF_8).split(" ", -1)[0];
    }

    /** Returns the exit code. */
    private int run(String program, String gate, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(root.resolve("akkad/bin").resolve(program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(root.resolve("output").toFile()));
        builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
        builder.environment().put("AKKAD_CACHE_DIR", root.resolve("cache").toString());
        builder.environment().put("CALLS", calls.toString());
        builder.environment().put("GATE", gate);
        builder.environment().remove("AKKAD_NO_BUILD");
        Process process = builder.start();
        try {
            boolean hasEnded = process.waitFor(30, TimeUnit.SECONDS);
            assertThat(hasEnded)
                    .as("ends; output: %s", Files.readString(root.resolve("output")))
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private long trainings() throws IOException {
        return Files.readAllLines(calls).stream()
                .filter(line -> line.contains("dev.akkad.tools.training.akkadctl.Training"))
                .count();
    }

    @Test
    void theArchiveFlagOnlyMakesTheArchive() throws IOException, InterruptedException {
        assertThat(run("akkad", "", "--make-tools-archive")).isZero();

        assertThat(archive).exists();
        assertThat(Files.readAllLines(calls))
                .singleElement()
                .asString()
                .contains("dev.akkad.tools.training.akkadctl.Training");
    }

    /** The first training blocks while the gate file exists, so that all other commands run during it. */
    @Test
    void manyCommandsAtOnceMakeOneArchive() throws IOException, InterruptedException {
        Path gate = Files.createFile(root.resolve("gate"));
        for (int i = 0; i < 20; i++) {
            assertThat(run("akkadctl", gate.toString(), "version")).isZero();
        }
        Files.delete(gate);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!Files.exists(archive) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
        }
        assertThat(archive).exists();
        assertThat(run("akkadctl", gate.toString(), "version")).isZero();

        assertThat(trainings()).isEqualTo(1);
        assertThat(Files.readAllLines(calls)).hasSize(22).last().asString().contains("-XX:AOTCache=" + archive);
    }
}
