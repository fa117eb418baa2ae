package dev.akkad.it.packaging;

import dev.akkad.Jdk;
import dev.akkad.Judges;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds a Maven or Gradle project outside the checkout against the packaged {@code akkad-embed}. */
record Samples(Path directory) {
    static final Path PACKED = Path.of("target/embed").toAbsolutePath();

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final String QUICK = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /** No build installs this version, so the local repository cannot hold an older artifact under it. */
    private static final String VERSION = "0-checked";

    /** A copy of one project of {@code src/it}. */
    Path copy(String name) throws IOException {
        FileTree.copy(Path.of("src/it", name), directory.resolve(name));
        return directory.resolve(name);
    }

    /** Maven's output; fails unless the build succeeds. */
    String build(Path project, String... arguments) throws IOException {
        return run(project, arguments).ok();
    }

    Shell.Result run(Path project, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of("mvnw").toAbsolutePath().toString(),
                "--batch-mode",
                "--no-transfer-progress",
                "--file=" + project.resolve("pom.xml"),
                "-Dmaven.repo.local.tail=" + repository(),
                "-Dakkad.version=" + VERSION));
        String local = System.getProperty("localRepository"); // set by Failsafe
        if (local != null) {
            command.add("-Dmaven.repo.local=" + local);
        }
        command.addAll(List.of(arguments));
        return Shell.run(LIMIT, environment(), command);
    }

    /** Gradle's output; fails unless the tests pass. Leaves no daemon. */
    String testWithGradle(Path project) throws IOException {
        List<String> command = List.of(
                Judges.gradle().toString(),
                "--no-daemon",
                "--project-dir=" + project,
                "-Dorg.gradle.jvmargs=" + QUICK,
                "-Pkotlin.compiler.execution.strategy=in-process",
                "-Dmaven.repo.local=" + repository(),
                "-Pakkad.version=" + VERSION,
                "test");
        return Shell.run(LIMIT, environment(), command).ok();
    }

    private Map<String, String> environment() {
        return Map.of(
                "MAVEN_OPTS",
                QUICK,
                "JAVA_HOME",
                Jdk.HOME,
                "AKKAD_CACHE_DIR",
                directory.resolve("cache").toString());
    }

    private Path repository() throws IOException {
        Path repository = directory.resolve("repository");
        Path version = repository.resolve("dev/akkad/akkad-embed/" + VERSION);
        if (!Files.exists(version)) {
            Files.createDirectories(version);
            Files.copy(PACKED.resolve("akkad-embed.jar"), version.resolve("akkad-embed-" + VERSION + ".jar"));
            Files.writeString(
                    version.resolve("akkad-embed-" + VERSION + ".pom"),
                    Files.readString(PACKED.resolve("akkad-embed.pom"))
                            .replaceFirst("<version>.*<", "<version>" + VERSION + "<"));
        }
        return repository;
    }
}
