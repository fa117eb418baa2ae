package dev.akkad.bench.compare.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.bench.Report;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Table;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MeasurementTest {
    private final StringWriter out = new StringWriter();
    private final Table table = new Table(new PrintWriter(out));

    private static Measurement measured(long count, double followerMicros, double slowest) {
        Report.Latency latency = new Report.Latency(1, 1, 2, 3, slowest);
        Report report = new Report("put", "requests", 1, 1, count, 10, latency, Map.of(), 1, 0.5);
        return new Measurement(report, 50, followerMicros, 100, 1.25);
    }

    @Test
    void aSummaryOfRatiosPrecedesTheMedians() {
        for (long count : List.of(30_000L, 10_000L, 20_000L)) {
            table.add("put", "etcd", measured(count, 0, 4).figures(false));
            table.add("put", "akkad", measured(2 * count, 0, 4).figures(false));
        }
        Measurement.printSummary(table);
        table.flush();

        assertThat(out.toString().lines())
                .startsWith(
                        "| load | akkad/s | etcd/s | throughput | mean | p99 | leader's processor | memory | ready |",
                        "|---|--:|--:|--:|--:|--:|--:|--:|--:|",
                        "| put | 4000 | 2000 | 2.00 | 1.00 | 1.00 | 1.00 | 1.00 | 1.00 |",
                        "",
                        "| row | figure | akkad | etcd | ratio |",
                        "|---|---|--:|--:|--:|",
                        "| put | per second | 4000 | 2000 | 2.00 |",
                        "| put | mean, ms | 1 | 1 | 1.00 |")
                .endsWith(
                        "| put | start to ready, s | 1.25 | 1.25 | 1.00 |",
                        "| put | errors, in all rounds | 3 | 3 | 1.00 |")
                .noneMatch(line -> line.contains("follower") || line.contains("slowest"));
    }

    @Test
    void followersAppearWhereThereAreSome() {
        assertThat(measured(1_000, 15, 4).figures(false))
                .contains(Figure.cost("processor time each, a follower, us", 15));
    }

    @Test
    void theSlowestCallIsThatOfAllRounds() {
        for (double slowest : List.of(4.0, 900.0, 5.0)) {
            table.add("put", "akkad", measured(10, 0, slowest).figures(true));
        }
        table.flush();

        assertThat(out.toString()).contains("| put | slowest, in all rounds, ms | 900 | - | - |");
    }
}
