package dev.akkad;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the pages under docs/internals say about the code.
 *
 * @param text of the tour and of all pages that it leads to
 */
record ArchitecturePage(String codeMap, String text) {
    private static final Pattern PACKAGE_ROW = Pattern.compile("(?m)^\\| (\\d+) \\| `([a-z0-9.]+)` \\|");
    private static final Pattern CODE_NAME = Pattern.compile("`(?!java)(?:[a-z]+\\.)*([A-Z][a-z]\\w*(?:\\.\\w+)?)`");
    private static final String CODE_MAP = "code-map";
    private static final List<String> PAGES = List.of(
            "architecture",
            CODE_MAP,
            "actors",
            "consensus",
            "storage",
            "watches",
            "heap",
            "network",
            "lineage",
            "backup-ownership",
            "mixed-releases",
            "libraries");

    static ArchitecturePage read() {
        return new ArchitecturePage(
                page(CODE_MAP), PAGES.stream().map(ArchitecturePage::page).collect(Collectors.joining("\n")));
    }

    private static String page(String name) {
        return Manual.read(Path.of("docs/internals", name + ".md"));
    }

    /** The layer of each package, in the order of the table. */
    Map<String, Integer> layers() {
        Map<String, Integer> layers = new LinkedHashMap<>();
        PACKAGE_ROW.matcher(codeMap).results().forEach(row -> layers.put(row.group(2), Integer.valueOf(row.group(1))));
        return layers;
    }

    /** Every {@code Type} and {@code Type.member} between backticks, without its package. */
    List<String> codeNames() {
        return CODE_NAME
                .matcher(text)
                .results()
                .map(name -> name.group(1))
                .distinct()
                .toList();
    }
}
