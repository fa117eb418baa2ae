package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The page for users lists exactly the differences that the comparison of the tools tolerates. */
final class ParityPageTest {
    private static final Path PAGE = Path.of("docs/reference/compatibility.md");

    @Test
    void thePageListsTheDifferencesOfTheTools() throws IOException {
        assertThat(Files.readAllLines(PAGE).stream()
                        .dropWhile(line -> !line.equals("## Command line"))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith("## "))
                        .filter(line -> line.startsWith("- ")))
                .containsExactlyElementsOf(ParityRule.of37().stream()
                        .map(rule -> "- " + rule.meaning() + ".")
                        .toList());
    }
}
