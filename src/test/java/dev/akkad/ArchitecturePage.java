package dev.akkad;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the pages under docs/internals say about the code.
 *
 * @param text of the tour and of all pages that it leads to
 */
record ArchitecturePage(String codeMap, String text) {
    private static final Pattern TOP_ROW = Pattern.compile("(?m)^\\| \\[`([a-z]+)`]\\(.* \\| (.*) \\|$");
    private static final Pattern PACKAGE_ROW = Pattern.compile("(?m)^\\| `([a-z0-9.]+)` \\| [^|]*\\|$");
    private static final Pattern CODE_NAME = Pattern.compile("`(?!java)(?:[a-z]+\\.)*([A-Z][a-z]\\w*(?:\\.\\w+)?)`");
    private static final String CODE_MAP = "code-map";
    private static final List<String> PAGES =
            List.of("architecture", CODE_MAP, "consensus", "storage", "operations", "libraries");

    static ArchitecturePage read() {
        return new ArchitecturePage(
                page(CODE_MAP), PAGES.stream().map(ArchitecturePage::page).collect(Collectors.joining("\n")));
    }

    private static String page(String name) {
        return Manual.read(Path.of("docs/internals", name + ".md"));
    }

    /** Each top package, in the order of the table, with those above it that it may import. */
    Map<String, List<String>> topPackages() {
        Map<String, List<String>> tops = new LinkedHashMap<>();
        for (MatchResult row : TOP_ROW.matcher(codeMap).results().toList()) {
            String allowed = row.group(2);
            tops.put(
                    row.group(1),
                    tops.keySet().stream()
                            .filter(above -> allowed.equals("all above") || allowed.contains("`" + above + "`"))
                            .toList());
        }
        return tops;
    }

    /** All packages, in the order of their tables. */
    List<String> packages() {
        return PACKAGE_ROW.matcher(codeMap).results().map(row -> row.group(1)).toList();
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
