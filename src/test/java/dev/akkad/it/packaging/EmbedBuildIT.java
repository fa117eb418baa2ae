package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users build {@code akkad-embed} themselves, also on Windows. */
@Group.Embedding
@SharesTheMachine
final class EmbedBuildIT {
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** git, and what Maven's own start scripts call. */
    private static final List<String> PROGRAMS = List.of("git", "basename", "dirname", "tr", "uname");

    @Test
    void itBuildsWithoutBashOrGnuTools(@TempDir Path bin) throws IOException {
        for (String program : PROGRAMS) {
            Files.createSymbolicLink(bin.resolve(program), Judges.installed(program));
        }
        Path jar = Path.of("target/embed-only/embed/akkad-embed.jar");
        Files.deleteIfExists(jar);
        String version = Shell.run(LIMIT, Map.of(), List.of("deploy/version")).ok();

        Map<String, String> environment = Map.of("PATH", bin.toString(), "JAVA_HOME", System.getProperty("java.home"));
        Shell.run(LIMIT, environment, List.of("./mvnw", "-q", "-Pembed", "verify"))
                .ok();

        assertThat(jar).isNotEmptyFile();
        assertThat(Path.of("target/embed-only/version")).hasContent(version);
    }
}
