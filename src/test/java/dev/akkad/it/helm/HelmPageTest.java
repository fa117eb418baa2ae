package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class HelmPageTest {
    @Test
    void aTestRunsEachBlockOfThePage() throws IOException {
        StringBuilder tests = new StringBuilder();
        for (Path file : Directories.named(Path.of("src/test/java/dev/akkad/it/helm"), ".*IT\\.java")) {
            tests.append(Files.readString(file));
        }

        assertThat(HelmPage.sections().keySet())
                .hasSize(HelmPage.values().length)
                .allMatch(section -> tests.indexOf("HelmPage." + section + ".run(") >= 0);
        assertThat(HelmPage.text()).doesNotContain("```bash");
    }
}
