package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.sim.cli.SimProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Quiet.class)
@Slow
final class SimProgramTest {
    @TempDir
    Path temp;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--pictures=" + temp);
        return SimProgram.PROGRAM.run(all, new PrintWriter(out, true), new PrintWriter(err, true));
    }

    @Test
    void aRunPrintsItsSettingsAndResult() {
        assertThat(run("--seed", "2", "--set", "seconds=5")).isZero();

        assertThat(out.toString())
                .contains("members=", "faults a minute", "digest", "virtual seconds: sound", "writes answered");
    }

    @Test
    void aTraceIsLinesOfJson() throws IOException {
        Path file = temp.resolve("trace");

        assertThat(run("--seed", "2", "--set", "seconds=5", "--trace", file.toString()))
                .isZero();

        assertThat(Files.readAllLines(file))
                .allMatch(line -> line.startsWith("{\"") && line.endsWith("}"))
                .anyMatch(line -> line.contains("\"what\":\"leads\""))
                .first()
                .asString()
                .startsWith("{\"schema\":1,\"seed\":2,");
    }

    @Test
    @Group.Simulation
    void aMutantIsReportedByExitCodeWithAReplayCommand() {
        assertThat(run("--scenario", "stale-read", "--seed", "1", "--mutant", "read-local", "--no-shrink"))
                .isEqualTo(1);

        assertThat(out.toString()).contains("SAFETY", "again: akkad sim --seed 1", "--mutant read-local");
        assertThat(out.toString())
                .contains(
                        "again: akkad sim --seed 1 --scenario stale-read --mutant read-local\n",
                        "'s read of k",
                        "Before it:");
        assertThat(temp.resolve("akkad-sim-stale-read-read-local-1.html")).isNotEmptyFile();
        assertRepeats(out.toString());
    }

    @Test
    @Group.Simulation
    void theSmallestRunFailsTooAndEachCommandRepeatsItsRun() {
        assertThat(run("--scenario", "stale-read", "--seed", "1", "--set", "seconds=3", "--mutant", "read-local"))
                .isEqualTo(1);
        String first = out.toString();

        assertRepeats(first);
        String smallest = follow(first, "smallest");
        assertThat(after("again: ", smallest))
                .isEqualTo(after("smallest: ", first))
                .isNotEqualTo(after("again: ", first));
        assertThat(after("SAFETY: ", smallest)).contains("is stale");
        assertRepeats(smallest);
    }

    private static String after(String label, String report) {
        assertThat(report).contains(label);
        return report.split(label, 2)[1].lines().findFirst().orElseThrow();
    }

    /** Runs the command that the report has after this label, and returns its report. */
    private String follow(String report, String label) {
        out.getBuffer().setLength(0);
        assertThat(run((after(label + ": akkad sim ", report) + " --no-shrink").split(" ")))
                .isEqualTo(1);
        return out.toString();
    }

    private void assertRepeats(String report) {
        assertThat(follow(report, "again")).contains(after(": digest ", report), after("SAFETY: ", report));
    }

    @Test
    @Group.Simulation
    void theFirstFindingIsTheEarliestAndNotTheFirstThatWasNoticed() throws IOException {
        Path trace = temp.resolve("trace");
        run(("--seed 1 --scenario etcd-15247 --mutant lease-ended-by-deposed --no-shrink --trace " + trace).split(" "));

        List<JsonNode> failures = new ArrayList<>();
        for (String line : Files.readAllLines(trace)) {
            if (line.contains("\"what\":\"failure\"")) {
                failures.add(new ObjectMapper().readTree(line));
            }
        }
        JsonNode earliest = Collections.min(
                failures, Comparator.comparingLong(each -> each.path("from").asLong()));
        assertThat(earliest).isNotEqualTo(failures.get(0));
        assertThat(after("SAFETY: ", out.toString()))
                .isEqualTo(earliest.path("text").asText());
        assertThat(after("The first finding is from ", out.toString()))
                .startsWith(String.format(
                        Locale.ROOT, "%.3f s", earliest.path("from").asLong() / 1e9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run.html", "run.html/pictures"})
    void aFileIsRefusedAsThePicturesDirectoryBeforeAnyRun(String name) throws IOException {
        Path file = Files.createFile(temp.resolve("run.html"));
        List<String> line = List.of("--seed", "2", "--set", "seconds=1", "--pictures=" + temp.resolve(name));

        assertThat(SimProgram.PROGRAM.run(line, new PrintWriter(out, true), new PrintWriter(err, true)))
                .isEqualTo(SimProgram.USAGE);

        assertThat(err.toString()).contains("expected: a directory, but " + file + " is a file");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void invalidArgumentsAreRefused() {
        assertThat(run()).isEqualTo(SimProgram.USAGE);
        assertThat(run("--seed", "1", "--only", "earthquake")).isEqualTo(SimProgram.USAGE);
        assertThat(run("--seed", "1", "--set", "nonsense=1")).isEqualTo(SimProgram.USAGE);
        assertThat(run("--seeds", "5")).isEqualTo(SimProgram.USAGE);
        assertThat(err.toString()).contains("earthquake", "nonsense", "A..B");
    }

    @Test
    void aMistypedFlagGetsASuggestion() {
        assertThat(run("--sed", "1")).isEqualTo(SimProgram.USAGE);

        assertThat(err.toString().lines())
                .containsExactly(
                        "Error: unknown flag: --sed", "Did you mean --seed? Run 'akkad sim --help' for usage.");
    }

    @Test
    void helpShowsFlagsExamplesAndExitCodes() {
        assertThat(run("--help")).isZero();

        assertThat(out.toString())
                .contains("akkad sim [flags]", "--seed int", "EXAMPLES:", "akkad sim --list", "EXIT CODES:", "  64 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--seeds 5..1",
                "--seed 1 --set members=0",
                "--seeds 1..2 --set members=0",
                "--seeds 1..2 --threads 0"
            })
    void runningNothingIsNoSuccess(String line) {
        PrintWriter nowhere = new PrintWriter(PrintWriter.nullWriter());
        assertThat(SimProgram.PROGRAM.run(List.of(line.split(" ", -1)), nowhere, nowhere))
                .isEqualTo(SimProgram.USAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "--seeds 1..2, --seeds has no effect with --seed",
        "--threads 2, --threads has no effect with --seed",
        "--list, --seed has no effect with --list",
        "--set crash=5 --only pause, --set crash=5 has no effect",
        "--only pause --without pause, --only pause has no effect",
        "--scenario lost-wake-up, this scenario plays a script"
    })
    void aFlagWithoutEffectGetsAWarning(String flags, String warning) {
        run(("--seed 2 --set seconds=1 --no-shrink " + flags).split(" ", -1));

        assertThat(err.toString()).contains("Warning: " + warning);
    }

    @Test
    void everyNameIsDescribedButAPipeKeepsItsTwoColumns() {
        assertThat(run("--list")).isZero();
        assertThat(out.toString().lines()).contains("fault    crash").allMatch(line -> line.matches("\\S+ +\\S+"));
        out.getBuffer().setLength(0);

        assertThat(run("--list", "--describe")).isZero();
        assertThat(out.toString().lines())
                .hasSizeGreaterThan(300)
                .allMatch(line -> line.matches("\\S+ +\\S+ +\\S[^{]+\\."));
    }
}
