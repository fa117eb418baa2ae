package dev.akkad.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.bench.cli.BenchProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison that fills docs/reference/benchmarks.md, at a small scale. */
@Group.Bench
class BenchCompareIT {
    private static final String ROWS = "put100,range10,restart1000";
    private static final String POSITIVE = "[0-9.]*[1-9][0-9.]*";
    /** For what may be 0: a tmpfs counts no written bytes, and no call may fall into a short compaction. */
    private static final String NUMBER = "[0-9.]+";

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
    void theLeaderIsMeasuredWithAndWithoutWatchersOnAReplica() {
        Ran ran = Ran.bench(List.of(
                "replicas",
                "--members=1",
                "--replicas=1",
                "--watchers=20",
                "--rounds=1",
                "--seconds=1",
                "--warmup-seconds=0",
                "--dir=" + directory));

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out())
                .containsPattern("20 watchers .* " + POSITIVE + " events/s")
                .containsPattern("with watchers is " + POSITIVE + " times");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theOverviewPrintsTheRowsAskedForAndLeavesNothingBehind(@TempDir Path images) {
        Path chart = images.resolve("chart.svg");
        Ran ran = Ran.bench(List.of(
                "compare",
                "--rows=idle,steady,lists",
                "--chart=" + chart,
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
        assertThat(chart).content().startsWith("<svg ").contains("latest watch event");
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
                .filteredOn(line -> line.matches(".* \\| p99, ms" + ratio))
                .hasSize(6);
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
                .containsPattern("`warm-single` . put, 1 in flight: per second . - . [1-9]")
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
    void errorsOfAkkadsOwnClientFailTheComparisonToo() throws IOException {
        Ran ran = Ran.bench(List.of(
                "compare",
                "--rows=put1",
                "--members=1",
                "--servers=etcd",
                "--rounds=1",
                "--seconds=0.3",
                "--warmup-seconds=0",
                "--value-size=2000",
                "--dir=" + directory,
                "--etcd=" + etcdThatRefusesPuts()));

        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(ran.err()).contains("etcdserver: request is too large");
    }

    @Test
    void theStorageRowsCompareBothServers() {
        Ran ran = byGo(
                "--rows=storage",
                "--members=1",
                "--seconds=1",
                "--short-seconds=0.5",
                "--compact-seconds=0.1",
                "--rate=200",
                "--stored-keys=1000");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        for (String row : List.of(
                "`sustained`, one member, 2000 bytes",
                "`sustained`, one member, 20000 bytes",
                "`fixed-rate`, one member, 2000 bytes, 200 puts/s")) {
            for (String figure : List.of(
                    "puts a second", "slowest put, ms", "processor time of a put, all members, us", "compactions")) {
                assertThat(ran.out()).containsPattern(line(row, figure, POSITIVE, POSITIVE));
            }
            assertThat(ran.out()).containsPattern(line(row, "bytes a member writes for a byte put", NUMBER, NUMBER));
        }
        for (String keys : List.of("no keys", "100 keys of 2000 bytes", "1000 keys of 2000 bytes")) {
            String row = "`reopen`, one member, " + keys;
            assertThat(ran.out())
                    .containsPattern(line(row, "start to ready, s", POSITIVE, POSITIVE))
                    .containsPattern(line(row, "start to store opened, s", POSITIVE, POSITIVE))
                    .containsPattern(line(row, "live heap, MiB", POSITIVE, "-"));
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void failedCallsOfAStorageRowFailTheComparisonButNotTheNextRow() throws IOException {
        Ran ran = byGo(
                "--rows=sustained,reopen",
                "--members=1",
                "--servers=etcd",
                "--stored-keys=100",
                "--etcd=" + etcdThatRefusesPuts());

        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(ran.err()).contains("filling the key space failed: etcdserver: request is too large");
        assertThat(ran.out())
                .containsPattern(line("`sustained`, one member, 2000 bytes", "failed calls", "-", POSITIVE))
                .containsPattern(line("`reopen`, one member, no keys", "start to ready, s", "-", POSITIVE));
    }

    @Test
    void oneFillServesAllLargeRows() {
        Ran ran = byGo("--rows=large", "--large-gib=0.04", "--short-seconds=0.3");

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.out())
                .containsPattern(
                        line("`large-catch-up`, 0.015 GiB", "MB/s; synced sequential writes", POSITIVE, POSITIVE))
                .containsPattern(line(
                        "`large-speed`, 0.04 GiB", "gets a second of 200 cached keys; empty store", POSITIVE, POSITIVE))
                .containsPattern(
                        line("`large-speed`, 0.04 GiB", "gets a second of all keys; empty store", POSITIVE, POSITIVE))
                .containsPattern(line("`large-speed`, 0.04 GiB", "puts a second; empty store", POSITIVE, POSITIVE))
                .containsPattern(line(
                        "`large-defrag`, 0.04 GiB", "slowest call during compaction, ms; without", NUMBER, POSITIVE))
                .containsPattern(line("`large-defrag`, 0.04 GiB", "defragmentation, s", POSITIVE, "-"))
                .containsPattern(line("`large-start`, 0.04 GiB", "start to ready, s", POSITIVE, "-"));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theLargeRowsRefuseAVolumeThatIsTooSmall() {
        Ran ran = byGo("--rows=large", "--large-gib=1000000", "--value-size=1000000");

        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(ran.err()).hasLineCount(1).startsWith("Error: these rows need 1125004 GiB in " + directory);
        assertThat(directory).isEmptyDirectory();
    }

    /** The signal comes when the first row has ended, with more clusters to be started. */
    @Test
    void anInterruptedComparisonLeavesNoProcessAndNoFile() throws Exception {
        assumeGo();
        ProcessBuilder builder = new ProcessBuilder(
                        "bin/akkad",
                        "bench",
                        "compare",
                        "--rows=storage",
                        "--servers=etcd",
                        "--members=1,1,1",
                        "--seconds=0.1",
                        "--warmup-seconds=0",
                        "--short-seconds=3600",
                        "--dir=" + directory,
                        "--etcd=" + Judges.etcd())
                .redirectErrorStream(true);
        builder.environment().put("AKKAD_NO_BUILD", "1");
        Process bench = builder.start();
        try (BufferedReader output = bench.inputReader(UTF_8)) {
            assertThat(output.lines().anyMatch(line -> line.contains("`sustained`")))
                    .isTrue();
            assertThat(directory).isNotEmptyDirectory();
            List<ProcessHandle> started = bench.descendants().toList();

            bench.toHandle().destroy();

            assertThat(output.lines()).noneMatch(line -> line.contains("FAILED"));
            assertThat(bench.waitFor()).isNotZero();
            assertThat(started).isNotEmpty().noneMatch(ProcessHandle::isAlive);
            assertThat(directory).isEmptyDirectory();
        } finally {
            bench.destroy();
        }
    }

    private static String line(String row, String figure, String first, String second) {
        return Pattern.quote("| " + row + " | " + figure + " | ") + first + " \\| " + second + " \\|";
    }

    private Path etcdThatRefusesPuts() throws IOException {
        Path script = Files.writeString(
                directory.resolve("small-etcd"),
                "#!/bin/sh\nexec '" + Judges.etcd().toAbsolutePath() + "' --max-request-bytes=1000 \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return script;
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
