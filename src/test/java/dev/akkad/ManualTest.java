package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's links resolve, the errors that it quotes exist, and it explains akkad's own. */
final class ManualTest {
    private static final Path ERRORS = Path.of("docs/repair/errors.md");
    private static final String OWN_ERROR = "akkad: ";
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| ([^|]*) \\|");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern STRING_LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");

    @Test
    void linksAndAnchorsResolve() {
        Stream<Path> others =
                Stream.of("CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md").map(Path::of);
        Stream<String> broken = Stream.concat(Manual.pages().stream(), others)
                .flatMap(page -> Manual.links(page).stream()
                        .filter(link -> !link.startsWith("https://") && !resolves(page, link))
                        .map(link -> page + ": " + link));

        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexesListEveryPage() {
        assertThat(Stream.of(Path.of("docs/README.md"), Path.of("docs/internals/README.md"))
                        .flatMap(index -> Stream.concat(
                                Stream.of(index), Manual.links(index).stream().map(index::resolveSibling))))
                .containsAll(Manual.files("docs", ".md"));
    }

    @Test
    void theFoldersAreTheGroupsOfTheIndex() {
        for (String group : Manual.read(Path.of("docs/README.md")).split("\n## ", -1)) {
            String folder = group.substring(0, group.indexOf('\n')).toLowerCase(Locale.ROOT);
            assertThat(Manual.found(Pattern.compile("\\| \\[[^]]*]\\((\\w[^)]*)"), group))
                    .allMatch(link -> link.matches(folder + "/[a-z0-9-]+\\.md"));
        }
    }

    @Test
    void thePagesThatMessagesAndCommentsNameExist() {
        assertThat(Stream.of(
                                Manual.files("src/main", ".java"),
                                Manual.files("src/main", ".txt"),
                                Manual.files("deploy", ""),
                                Manual.files("bin", ""))
                        .flatMap(List::stream)
                        .filter(Files::isRegularFile)
                        .flatMap(file ->
                                Manual.found(Pattern.compile("(docs/[\\w/-]+\\.md)"), Manual.read(file)).stream()))
                .isNotEmpty()
                .allMatch(page -> Files.exists(Path.of(page)));
    }

    @Test
    void everyQuotedErrorIsInTheSources() {
        List<String> literals = Manual.files("src/main/java", ".java").stream()
                .flatMap(source -> Manual.found(STRING_LITERAL, Manual.read(source)).stream())
                .toList();

        assertThat(quotedErrors())
                .isNotEmpty()
                .allMatch(error -> literals.stream().anyMatch(literal -> literal.contains(error)));
    }

    /** A reader searches for an error's first words, so a row must quote those. */
    @Test
    void everyErrorThatEtcdLacksIsExplained() {
        List<String> quoted = quotedErrors();
        List<String> own = Stream.of(EtcdError.values())
                .map(EtcdError::text)
                .filter(text -> text.startsWith(OWN_ERROR))
                .map(text -> text.substring(OWN_ERROR.length()))
                .toList();

        assertThat(own)
                .isNotEmpty()
                .filteredOn(text -> quoted.stream().noneMatch(text::startsWith))
                .as("errors without a row in %s", ERRORS)
                .isEmpty();
    }

    private static List<String> quotedErrors() {
        return Manual.found(FIRST_CELL, Manual.read(ERRORS)).stream()
                .flatMap(cell -> Manual.found(CODE, cell).stream())
                .toList();
    }

    private static boolean resolves(Path page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    private static List<String> anchors(Path page) {
        return Manual.found(HEADING, Manual.prose(page)).stream()
                .map(Manual::anchor)
                .toList();
    }
}
