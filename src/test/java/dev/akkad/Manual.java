package dev.akkad;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages of the manual: README.md and everything under docs. */
public final class Manual {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

    private Manual() {}

    static List<Path> pages() {
        return Stream.concat(Stream.of(Path.of("README.md")), files("docs", ".md").stream())
                .toList();
    }

    /** The targets of the page's links and images, as written. */
    static List<String> links(Path page) {
        return found(LINK, prose(page));
    }

    /** The files and directories that the pages under {@code directory} link to. */
    public static List<Path> linkedFiles(Path directory) {
        return files(directory.toString(), ".md").stream()
                .flatMap(page -> links(page).stream()
                        .filter(link -> !link.startsWith("https://"))
                        .map(link -> page.resolveSibling(link.replaceFirst("#.*", ""))))
                .toList();
    }

    static String prose(Path page) {
        return CODE_BLOCK.matcher(read(page)).replaceAll("");
    }

    /**
     * Returns a page, or one of its main sections.
     *
     * @param place is written as a link in the index would be
     */
    public static String at(String place) {
        String[] parts = place.split("#", 2);
        String page = read(Path.of("docs", parts[0]));
        return parts.length == 1
                ? page
                : Stream.of(page.split("(?m)^## ", -1))
                        .filter(section ->
                                anchor(section.lines().findFirst().orElse("")).equals(parts[1]))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("the manual has no " + place));
    }

    /** Derives it from the heading as GitHub does. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    /** The first group of each match. */
    static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    public static List<Path> files(String directory, String suffix) {
        try (Stream<Path> files = Files.walk(Path.of(directory))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
