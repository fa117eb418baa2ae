package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The samples of {@code src/it}, and a build that starts 120 members beside other versions of the engine's libraries.
 */
@SharesTheMachine
@Group.Embedding
final class EmbedSamplesIT {
    private static final Path PARALLEL = Path.of("src/test/resources/embed/parallel");
    private static final int MODULES = 4;
    private static final int CLASSES = 10;

    private Samples samples;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        samples = new Samples(directory);
    }

    @Test
    void theJunitSamplePassesAndTheArtifactBringsNothingAlong() throws IOException {
        String output = samples.build(
                samples.copy("junit"), "test", "org.apache.maven.plugins:maven-dependency-plugin:3.10.0:tree");

        assertThat(output).contains("Tests run: 1, Failures: 0, Errors: 0");
        assertThat(output)
                .containsPattern("akkad-embed:jar:\\S+:test\\R\\[INFO] \\\\- org.junit.jupiter:junit-jupiter:");
    }

    @Test
    void thePlainSampleSurvivesItsLeaderAndEnds() throws IOException {
        assertThat(samples.build(samples.copy("plain"), "--quiet", "compile", "exec:exec"))
                .containsPattern("m\\d leads now and has hello");
    }

    @Test
    void clustersAndWorldsRunOnSurefiresModulePath() throws IOException {
        assertThat(samples.run(samples.copy("module"), "test").ok())
                .contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void fourModulesInParallelDisturbNeitherEachOtherNorTheirOwnLibraries() throws IOException {
        Path project = Files.createDirectory(samples.directory().resolve("parallel"));
        Files.copy(PARALLEL.resolve("pom.xml"), project.resolve("pom.xml"));
        for (int module = 1; module <= MODULES; module++) {
            Path root = project.resolve("module" + module);
            write("module.xml", module, root.resolve("pom.xml"));
            write("logback.xml", module, root.resolve("src/test/resources/logback.xml"));
            for (int test = 0; test < CLASSES; test++) {
                write("Test.template", test, root.resolve("src/test/java/Cluster" + test + "Test.java"));
            }
        }
        Path temporary = Files.createDirectory(samples.directory().resolve("tmp"));

        String output = samples.build(
                project, "-T4", "test", "-DargLine=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + temporary);

        assertThat(output.lines().filter(line -> line.startsWith("own log: ")))
                .hasSize(MODULES * CLASSES)
                .containsOnly("own log: written");
        assertThat(temporary).isEmptyDirectory();
        assertThat(samples.directory().resolve("cache").toFile().list()).hasSize(1);
        assertThat(samples.directory().resolve("cache")).isDirectoryRecursivelyContaining("glob:**akkad.jar");
    }

    private static void write(String template, int number, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(
                file, Files.readString(PARALLEL.resolve(template)).replace("@NUMBER@", Integer.toString(number)));
    }
}
