package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Jdk;
import dev.akkad.it.cluster.Shell;
import dev.akkad.server.log.LogProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher lets Java ignore unknown options, which would hide a typing error in {@code bin/jvm}. */
final class ArgumentFilesTest {
    private static final Path DIRECTORY = Path.of("bin/jvm");

    @Test
    void javaAcceptsEveryOptionWithoutAWarning() throws IOException {
        assertThat(names())
                .isNotEmpty()
                .allSatisfy(
                        name -> assertThat(complaints(DIRECTORY.resolve(name))).isEmpty());
    }

    @Test
    void aTypingErrorIsNoticed(@TempDir Path directory) throws IOException {
        for (String option : List.of("-XX:+UseSerialCG", "-XX:CompileCommand=exlude,a.b", "-Xlog:cdz=off")) {
            Path file = Files.writeString(directory.resolve("wrong.args"), option);
            assertThat(complaints(file)).as(option).isNotEmpty();
        }
    }

    @Test
    void theLauncherNamesExactlyTheseFiles() throws IOException {
        assertThat(Pattern.compile("\"@\\$jvm/([^\"]+)\"")
                        .matcher(Files.readString(Path.of("bin/akkad")))
                        .results()
                        .map(use -> use.group(1)))
                .hasSameElementsAs(names());
    }

    @Test
    void theToolsLogThroughOurProvider() throws IOException {
        assertThat(Files.readAllLines(DIRECTORY.resolve("tool.args")))
                .contains("-Dslf4j.provider=" + LogProvider.class.getName());
    }

    private static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".args"))
                    .toList();
        }
    }

    /** The exit code would not do: Java only warns about a deprecated option. */
    private static List<String> complaints(Path file) {
        List<String> command = List.of(Jdk.program("java"), "@" + file, "-version");
        Shell.Result result = Shell.run(Duration.ofMinutes(1), Map.of(), command);
        return (result.stdout() + result.stderr())
                .lines()
                .filter(line -> result.exit() != 0 || line.matches("(?i)(?!.*Picked up).*(warning|error).*"))
                .toList();
    }
}
