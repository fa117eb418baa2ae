package dev.akkad.differ;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The page for users lists exactly what the comparison tolerates. */
final class CompatibilityPageTest {
    private static final Path PAGE = Path.of("docs/reference/compatibility.md");
    private static final String HEADING = "## Responses";

    @Test
    void thePageListsTheIntendedDifferences() throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals(HEADING))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("- "))
                .toList();

        assertThat(rows)
                .containsExactlyElementsOf(Arrays.stream(Intended.values())
                        .filter(rule -> rule.concerns(Judge.ETCD_3_7))
                        .map(rule -> "- " + rule.what() + ".")
                        .toList());
    }
}
