package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the group {@code samples} runs this class, because the frameworks are hundreds of megabytes to fetch. */
final class FrameworkSamples {
    @ParameterizedTest
    @ValueSource(strings = {"spring", "quarkus"})
    void theSamplePasses(String name, @TempDir Path directory) throws IOException {
        Samples samples = new Samples(directory);

        assertThat(samples.build(samples.copy(name), "test")).contains("Tests run: 1, Failures: 0, Errors: 0");
    }

    @Test
    void theManualsKotlinSamplePassesWithGradle(@TempDir Path directory) throws IOException {
        Samples samples = new Samples(directory);
        Path project = samples.copy("kotlin");
        String source = Files.readString(project.resolve("src/test/kotlin/example/LocksTest.kt"));

        assertThat(Path.of("docs/develop/embedding.md"))
                .content()
                .contains(source.substring(source.indexOf("@AkkadTest")));
        assertThat(samples.testWithGradle(project)).containsPattern("LocksTest > .* PASSED");
    }
}
