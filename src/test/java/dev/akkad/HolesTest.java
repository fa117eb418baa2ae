package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The patches of {@code bin/check --holes} still apply and name a test. Running those tests takes minutes. */
final class HolesTest {
    private static final Path DIRECTORY = Path.of("src/test/holes");
    private static final Pattern NOTICED_BY = Pattern.compile("(?m)^Noticed by: (\\w+)#(\\w+)$");

    static List<Path> holes() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("holes")
    void eachPatchAppliesAndNamesItsTest(Path hole) throws IOException {
        String[] perFile = Files.readString(hole).split("(?m)^--- a/");
        Matcher test = NOTICED_BY.matcher(perFile[0]);

        assertThat(test.find()).as("a line that matches %s", NOTICED_BY).isTrue();
        assertThat(TestSources.find(test.group(1)).orElseThrow()).content().contains(" void " + test.group(2) + "(");
        assertThat(perFile).hasSizeGreaterThan(1);
        for (String change : Arrays.asList(perFile).subList(1, perFile.length)) {
            String source = Files.readString(Path.of(change.lines().findFirst().orElseThrow()));
            String[] hunks = change.split("(?m)^@@ .*\n");
            for (String hunk : Arrays.asList(hunks).subList(1, hunks.length)) {
                assertThat(source).contains(before(hunk));
            }
        }
    }

    /** The lines that a hunk expects: its context and the lines it removes. */
    private static String before(String hunk) {
        return hunk.lines()
                .filter(line -> line.startsWith(" ") || line.startsWith("-"))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }
}
