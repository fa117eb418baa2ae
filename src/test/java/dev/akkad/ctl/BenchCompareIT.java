package dev.akkad.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
