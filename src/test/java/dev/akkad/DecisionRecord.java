package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Holds rules against what they decided for drawn inputs when a record was written. A record lists the outcomes that
 * occur, and then their numbers, with a line for each seed. After a deliberate change of a rule, write it again with
 * {@code -Dakkad.decisions.write=true}, and explain each line that changes.
 */
public final class DecisionRecord {
    private static final String SEPARATOR = "";
    private static final int OUTCOME_CHARS_MAX = 90;

    /** Draws inputs, and returns what is decided about each. */
    public interface Trial {
        List<String> run(SplittableRandom random) throws IOException;
    }

    private DecisionRecord() {}

    public static void check(String name, int seeds, Trial trial) throws IOException {

        List<List<String>> decided = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            decided.add(trial.run(new SplittableRandom(seed)).stream()
                    .map(DecisionRecord::shortened)
                    .toList());
        }
        List<List<String>> recorded = recorded(name, decided);
        for (int seed = 0; seed < seeds; seed++) {
            assertThat(decided.get(seed)).as("seed %d", seed).isEqualTo(recorded.get(seed));
        }
    }

    /** What the record has in place of these outcomes, for a test that compares them itself. */
    public static List<List<String>> recorded(String name, List<List<String>> decided) throws IOException {
        if (Boolean.getBoolean("akkad.decisions.write")) {
            write(file(name), decided);
        }
        List<List<String>> recorded = read(name);
        assertThat(recorded).as("seeds").hasSameSizeAs(decided);
        return recorded;
    }

    /** The outcomes of each line. */
    public static List<List<String>> read(String name) throws IOException {
        List<String> lines = Files.readAllLines(file(name));
        return lines.stream()
                .skip(lines.indexOf(SEPARATOR) + 1L)
                .map(line -> Arrays.stream(line.split(" ", -1))
                        .map(number -> lines.get(Integer.parseInt(number) - 1))
                        .toList())
                .toList();
    }

    private static Path file(String name) {
        return Path.of("src/test/resources/decisions", name + ".txt");
    }

    private static String shortened(String outcome) {
        return outcome.length() <= OUTCOME_CHARS_MAX
                ? outcome
                : "%s... %08x".formatted(outcome.substring(0, OUTCOME_CHARS_MAX), outcome.hashCode());
    }

    private static void write(Path file, List<List<String>> decided) throws IOException {
        List<String> outcomes =
                decided.stream().flatMap(List::stream).distinct().sorted().toList();
        List<String> lines = new ArrayList<>(outcomes);
        lines.add(SEPARATOR);
        for (List<String> ofSeed : decided) {
            lines.add(ofSeed.stream()
                    .map(outcome -> Integer.toString(outcomes.indexOf(outcome) + 1))
                    .collect(Collectors.joining(" ")));
        }
        Files.createDirectories(file.getParent());
        Files.write(file, lines);
    }

    @SafeVarargs
    public static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
