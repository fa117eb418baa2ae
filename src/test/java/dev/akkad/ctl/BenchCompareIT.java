package dev.akkad.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.akkad.Judges;
import dev.akkad.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison that fills docs/BENCHMARKS.md, at a small scale. */
@Tier.Packaging
class BenchCompareIT {
    private static final String ROWS = "put100,range10,restart1000";

    @TempDir
    Path directory;

    @Test
    void rowsShareTheirMembersAndSavedResultsAreReused() throws IOException {
        Path kept = directory.resolve("kept.jsonl");

        Ran first = compare(kept);

        assertThat(first.err()).hasLineCount(6).doesNotContain("FAILED");
        assertThat(first.exitCode()).isZero();
        assertThat(first.out())
                .contains(
                        "| one member, put, 100 in flight | per second | ",
                        "| one member, range, linearizable, 10 in flight | per second | ",
                        "| one member, fill, then restart, 1000 keys | per second | ");
        assertThat(first.out().lines().filter(line -> line.contains("errors, in all rounds")))
                .containsOnly("|  | errors, in all rounds | 0 | 0 |  |")
                .hasSize(3);
        // One cluster of each server has served two rows: both became ready in the same time.
        List<String> measurements = Files.readAllLines(kept);
        assertThat(measurements).hasSize(6);
        assertThat(measurements.stream().map(BenchCompareIT::readySeconds).distinct())
                .hasSize(4);
        try (var left = Files.list(directory)) {
            assertThat(left).containsExactly(kept);
        }

        Ran second = compare(kept);

        assertThat(second.err()).isEmpty();
        assertThat(second.out()).isEqualTo(first.out());
    }

    @Test
    void theOverviewPrintsTheRowsAskedForAndLeavesNothingBehind() {
        Ran ran = Ran.bench(List.of(
                "compare",
                "--rows=idle,steady,lists",
                "--servers=etcd",
                "--rounds=1",
                "--age=0",
                "--idle-seconds=0.2",
                "--steady-seconds=0.2",
                "--young-seconds=0.2",
                "--dir=" + directory,
                "--etcd=" + Judges.etcd()));

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.out())
                .containsPattern("`idle` . idle, from 0 s: processor time, ms/s . - . [0-9]")
                .containsPattern("`steady` . 20 puts/s, from 0 s: median, ms . - . [0-9]")
                .containsPattern("`lists` . latest watch event .*, ms . - . [0-9]");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void etcdsGoClientLoadsBothServers() {
        Ran ran = byGo(
                "--rows=put300,range10,srange1,txn10,watch20,watchkeys50",
                "--together",
                "--members=1",
                "--value-size=2000",
                "--compact-seconds=0.1");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        List<String> lines = ran.out().lines().toList();
        String ratio = "( \\| [0-9.]*[1-9][0-9.]*){3} \\|";
        assertThat(lines)
                .filteredOn(line -> line.matches(".* \\| per second" + ratio))
                .hasSize(6);
        assertThat(lines)
                .filteredOn(line -> line.matches(".* \\| slowest, in all rounds, ms" + ratio))
                .hasSize(6);
        assertThat(lines)
                .filteredOn(line -> line.matches(".* \\| processor time each, leader, us" + ratio))
                .hasSize(6);
        assertThat(lines)
                .filteredOn("|  | errors, in all rounds | 0 | 0 |  |"::equals)
                .hasSize(6);
        assertThat(directory).isEmptyDirectory();
    }

    /** The warm ranges read the keys that akkad's own client has put. */
    @Test
    void etcdsGoClientRunsTheYoungAndTheWarmRows() {
        Ran ran = byGo("--rows=young,warm-single", "--servers=etcd", "--young-age=0", "--young-seconds=0.3");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.out())
                .containsPattern("`young` . put, 1000 in flight, from 0 s: per second . - . [1-9]")
                .containsPattern("`warm-single` . range, linearizable, 1000 in flight: per second . - . [1-9]");
    }

    @Test
    void errorsOfTheGoClientAreCountedAndFailTheComparison() {
        Ran ran = byGo("--rows=put1", "--members=1", "--servers=etcd", "--warmup-seconds=0", "--value-size=1600000");

        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(ran.err()).contains("etcdserver: request is too large");
        assertThat(ran.out()).containsPattern("errors, in all rounds . [1-9]");
    }

    @Test
    void theGoLoadPassesVetAndItsOwnTests() throws Exception {
        assumeGo();
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", "go vet -trimpath ./load; go test -trimpath ./load")
                .directory(Path.of("src/test/go").toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("CGO_ENABLED", "0", "GOTOOLCHAIN", "local", "GOWORK", "off"));

        Process go = builder.start();
        String output = new String(go.getInputStream().readAllBytes(), UTF_8);

        assertThat(go.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("(?m)^ok\\s+judges/load");
    }

    private static void assumeGo() {
        assumeFalse(Judges.isEtcd35(), "without Go, as bin/check --without-go");
    }

    private Ran byGo(String... flags) {
        assumeGo();
        List<String> arguments = new ArrayList<>(List.of(
                "compare",
                "--load=go",
                "--rounds=1",
                "--seconds=0.3",
                "--warmup-seconds=0.3",
                "--keys=200",
                "--dir=" + directory,
                "--etcd=" + Judges.etcd()));
        arguments.addAll(List.of(flags));
        return Ran.bench(arguments);
    }

    private Ran compare(Path kept) {
        return Ran.bench(List.of(
                "compare",
                "--together",
                "--rows=" + ROWS,
                "--members=1",
                "--rounds=1",
                "--seconds=0.3",
                "--warmup-seconds=0.3",
                "--keep=" + kept,
                "--dir=" + directory,
                "--etcd=" + Judges.etcd(),
                "--akkad=" + Path.of("bin/akkad").toAbsolutePath()));
    }

    private static String readySeconds(String line) {
        return line.replaceFirst(".*\"readySeconds\":([0-9.]+).*", "$1");
    }
}
