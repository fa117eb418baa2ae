package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.akkad.Group;
import dev.akkad.Judges;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows of {@code bench compare} that other projects' clients make, once and on one member. */
@Group.Bench
class BenchClientRowsIT {
    @TempDir
    Path directory;

    @Test
    void aControlPlaneStartsTakesItsLoadAndStartsAgain() {
        assertThat(figures("--rows=kubernetes", "--kubernetes=" + Judges.kubernetes()))
                .hasSize(15);
    }

    @Test
    void anAgedControlPlaneTakesMoreLoad() {
        assertThat(figures(
                        "--rows=kubernetes-old", "--old-age=0", "--seconds=1", "--kubernetes=" + Judges.kubernetes()))
                .hasSize(9);
    }

    @Test
    void watchersAndTheGatewayAreMeasured() {
        assertThat(figures("--rows=fan-out,gateway", "--load=go", "--seconds=1"))
                .hasSize(18);
    }

    @Test
    void aBurstAndAMillionKeysAreMeasured() {
        assertThat(figures("--rows=burst,million", "--stored-keys=2000", "--seconds=1", "--age=0"))
                .hasSize(17);
    }

    @Test
    void aGrowingStoreIsMeasuredAtTwoSizes() {
        assertThat(figures("--rows=ten-million", "--stored-keys=20000", "--seconds=5"))
                .hasSize(18)
                .anyMatch(line -> line.contains("2,000 keys, overwriting, longest pause"));
    }

    private List<String> figures(String... flags) {
        assumeFalse(Judges.isEtcd35(), "without Go, as bin/check --without-go");
        List<String> arguments = new ArrayList<>(
                List.of("compare", "--servers=akkad", "--members=1", "--rounds=1", "--dir=" + directory));
        arguments.addAll(List.of(flags));

        Ran ran = Ran.bench(arguments);

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(directory).isEmptyDirectory();
        List<String> lines = ran.out().lines().skip(2).toList();
        assertThat(lines)
                .allMatch(line -> line.matches(".* . [0-9.]*[1-9][0-9.]* . - . - .")
                        || line.matches(".*(elections|longest pause.*) . 0 . - . - ."));
        return lines;
    }
}
