package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of docs/reference: written prose, and between marks the parts that tests generate from the code. */
public enum ReferencePage {
    FLAGS,
    COMMANDS,
    METRICS;

    private static final String REGENERATE = "bin/check --quick '*Reference' -Dakkad.docs.write=true";
    private static final String END = "<!-- end of generated part -->";

    /** Compares a part with {@code markdown}, or rewrites it. Tests in several JVMs share a page, hence the lock. */
    public synchronized void assertCurrent(String part, String markdown) throws IOException {
        Path lockFile = Path.of("target", name() + ".lock");
        try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            compareOrWrite("<!-- generated from the code: " + part + " -->", "\n\n" + markdown.strip() + "\n\n");
        }
    }

    private void compareOrWrite(String mark, String expected) throws IOException {
        Path file = Path.of("docs/reference", name().toLowerCase(Locale.ROOT) + ".md");
        String page = Files.readString(file);
        assertThat(page).containsSubsequence(mark, END);
        int start = page.indexOf(mark) + mark.length();
        int end = page.indexOf(END, start);
        if (Boolean.getBoolean("akkad.docs.write")) {
            Files.writeString(file, page.substring(0, start) + expected + page.substring(end));
        } else {
            assertThat(page.substring(start, end).lines())
                    .as("%s is stale; regenerate it with: %s", file, REGENERATE)
                    .containsExactlyElementsOf(expected.lines().toList());
        }
    }

    /** A table and the blank line after it; nothing if there are no rows. */
    public static String table(List<String> heads, Stream<List<String>> rows) {
        String body = rows.map(ReferencePage::row).collect(Collectors.joining());
        return body.isEmpty() ? "" : row(heads) + "|---".repeat(heads.size()) + "|\n" + body + "\n";
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    public static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    /** A help text as Markdown: what would be markup is escaped, and flags are set as code. */
    public static String prose(String help) {
        return help.replace("`", "")
                .replaceAll("[\\\\*<$]", "\\\\$0")
                .replaceAll("--[a-z][a-z0-9-]*(=[\\w=:…]+)?", "`$0`");
    }
}
