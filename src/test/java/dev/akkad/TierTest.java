package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every test runs in the default tier of {@code bin/check} or in a group, which {@code .ci/run} rotates. */
final class TierTest {
    private static final Pattern HAS_TESTS = Pattern.compile(
            "(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest|EtcdWorlds|BothDrivers)\\b");
    private static final Pattern DISABLED = Pattern.compile("(?m)^\\s*@(Disabled|EnabledIf)");

    /** The endings of the class names that Maven does not find, and the file that must name each such class. */
    private static final Map<String, Path> RUN_BY_NAME =
            Map.of("Trials", TestSources.find("WorldsIT").orElseThrow(), "FrameworkSamples", Path.of("bin/check"));

    /** The rows of {@code src/test/groups} for which {@code bin/check} has commands of their own. */
    private static final List<String> WITHOUT_ANNOTATION =
            List.of("check check", "holes faults", "samples packaging", "on-etcd judges");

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
    void theTableHasEveryGroupInItsTier() throws IOException {
        Stream<String> annotated = Stream.of(Group.class.getDeclaredClasses())
                .map(group -> Stream.of(group.getAnnotationsByType(Tag.class))
                        .map(Tag::value)
                        .collect(Collectors.joining(" ")));

        assertThat(table().map(row -> row[0] + " " + row[1]))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(annotated, WITHOUT_ANNOTATION.stream()).toList());
    }

    @Test
    void everyGroupHasTests() {
        assertThat(Group.class.getDeclaredClasses())
                .allMatch(group -> SOURCES.values().stream()
                        .anyMatch(source -> source.contains("@Group." + group.getSimpleName() + "\n")));
    }

    @Test
    void noGroupIsListedWithMoreThanFourTimesTheDefaultTier() throws IOException {
        assertThat(table())
                .allSatisfy(
                        row -> assertThat(Integer.parseInt(row[2])).as(row[0]).isBetween(1, 400));
    }

    @Test
    void everyPackageIsGuardedAndEveryGuardExists() throws IOException {
        Path root = Path.of("src/main/java/dev/akkad");
        List<Path> guarded = Files.readAllLines(Path.of("src/test/groups")).stream()
                .filter(line -> line.startsWith("  guards: "))
                .flatMap(line -> Stream.of(line.strip().split(" ", -1)).skip(1))
                .map(guard -> guard.contains("/") ? Path.of(guard) : root.resolve(guard.replace('.', '/')))
                .toList();

        assertThat(guarded).allMatch(Files::exists);
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.skip(1).filter(Files::isDirectory))
                    .allMatch(directory -> guarded.stream().anyMatch(directory::startsWith));
        }
    }

    private static Stream<String[]> table() throws IOException {
        return Files.readAllLines(Path.of("src/test/groups")).stream()
                .filter(line -> line.matches("[a-z].*"))
                .map(line -> line.split(" +", -1));
    }
}
