package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every test runs in some tier of {@code bin/check}. */
final class TierTest {
    private static final Pattern HAS_TESTS = Pattern.compile(
            "(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest|EtcdWorlds|BothDrivers)\\b");
    private static final Pattern DISABLED = Pattern.compile("(?m)^\\s*@(Disabled|EnabledIf)");

    /** The endings of the class names that Maven does not find, and the file that must name each such class. */
    private static final Map<String, Path> RUN_BY_NAME =
            Map.of("Trials", TestSources.find("WorldsIT").orElseThrow(), "FrameworkSamples", Path.of("bin/check"));

    /** The source of each class that has tests. */
    private static final Map<Path, String> SOURCES = new HashMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                if (HAS_TESTS.matcher(source).find()) {
                    SOURCES.put(file, source);
                }
            }
        }
        assertThat(SOURCES).isNotEmpty();
    }

    @Test
    void everyClassWithTestsIsRun() {
        assertThat(SOURCES.keySet().stream().filter(file -> !isRun(file))).isEmpty();
        RUN_BY_NAME.forEach((ending, runner) -> assertThat(runner)
                .content()
                .contains(SOURCES.keySet().stream()
                        .map(TierTest::className)
                        .filter(name -> name.endsWith(ending))
                        .toList()));
    }

    private static String className(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    private static boolean isRun(Path file) {
        String name = className(file);
        return name.matches(".*(Test|IT)")
                || RUN_BY_NAME.keySet().stream().anyMatch(name::endsWith)
                || Stream.of("abstract class " + name, "@interface " + name).anyMatch(SOURCES.get(file)::contains);
    }

    @Test
    void noTestIsDisabled() {
        assertThat(SOURCES.keySet())
                .filteredOn(file -> DISABLED.matcher(SOURCES.get(file)).find())
                .isEmpty();
    }

    @Test
    void theScriptsKnowEveryLongTier() throws IOException {
        String[] known = Files.readAllLines(Path.of("src/test/tools/common.sh")).stream()
                .filter(line -> line.startsWith("readonly long_tiers=("))
                .flatMap(line -> Stream.of(line.replaceAll(".*\\(|\\)", "").split(" ", -1)))
                .toArray(String[]::new);

        assertThat(Tier.class.getDeclaredClasses())
                .filteredOn(tier -> tier != Tier.Check.class)
                .extracting(tier -> tier.getAnnotation(Tag.class).value())
                .containsExactlyInAnyOrder(known);
    }
}
