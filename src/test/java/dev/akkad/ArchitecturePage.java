package dev.akkad;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What docs/internals/architecture.md says about the code. */
record ArchitecturePage(String text) {
    private static final Pattern PACKAGE_ROW = Pattern.compile("(?m)^\\| (\\d+) \\| `([a-z0-9.]+)` \\|");
    private static final Pattern CODE_NAME = Pattern.compile("`(?!java)(?:[a-z]+\\.)*([A-Z][a-z]\\w*(?:\\.\\w+)?)`");

    static ArchitecturePage read() {
        try {
            return new ArchitecturePage(Files.readString(Path.of("docs/internals/architecture.md")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The layer of each package, in the order of the table. */
    Map<String, Integer> layers() {
        Map<String, Integer> layers = new LinkedHashMap<>();
        PACKAGE_ROW.matcher(text).results().forEach(row -> layers.put(row.group(2), Integer.valueOf(row.group(1))));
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
