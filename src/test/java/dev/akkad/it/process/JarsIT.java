package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulator and the benchmarks are not on a member's class path, and yet akkad.jar can run and describe them. */
@SharesTheMachine
final class JarsIT {
    private static final Path JAR = Path.of("target/akkad.jar");

    @Test
    void aMembersClassPathHasNeitherTheSimulatorNorTheBenchmarks() throws IOException {
        List<String> entries = new ArrayList<>(entriesOf(JAR));
        try (JarFile jar = new JarFile(JAR.toFile())) {
            String classPath = jar.getManifest().getMainAttributes().getValue("Class-Path");
            for (String library : classPath.split(" ", -1)) {
                entries.addAll(entriesOf(JAR.resolveSibling(library)));
            }
        }

        assertThat(entries).contains("dev/akkad/Main.class", "akka/actor/Actor.class");
        assertThat(entries)
                .filteredOn(name -> name.matches("dev/akkad/(sim|bench)/.*"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "sim --scenario=stale-read --seed=1, 0, sound",
        "sim --list --describe, 0, read-local",
        "bench put --help, 0, --endpoints",
        "help sim, 0, --mutants",
        "help bench, 0, compare",
        "local --help, 0, --members",
        "completion bash, 0, --no-shrink",
        "bnech, 1, bench"
    })
    void theJarFindsThemWithoutTheLauncher(String line, int exit, String text) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-jar", JAR.toString()));
        command.addAll(List.of(line.split(" ", -1)));

        Shell.Result ran = Shell.run(Duration.ofMinutes(2), Map.of(), command);

        assertThat(ran.stdout() + ran.stderr()).contains(text).doesNotContain("cannot load");
        assertThat(ran.exit()).isEqualTo(exit);
    }

    private static List<String> entriesOf(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.stream().map(JarEntry::getName).toList();
        }
    }
}
