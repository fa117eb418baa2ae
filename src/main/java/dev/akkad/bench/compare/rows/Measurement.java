package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Report;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Statistic;
import dev.akkad.bench.compare.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One numbered row measured once for one server. The names of the components are those in the file of {@code --keep}.
 *
 * @param leaderMicros processor time of the leader per counted event, in microseconds
 * @param followerMicros of each follower; 0 with one member
 * @param residentMebibytes mean over the members, right after the load
 * @param readySeconds from exec until every member had answered a linearizable read
 */
record Measurement(
        Report report, double leaderMicros, double followerMicros, double residentMebibytes, double readySeconds) {
    private static final String RATE = "per second";
    private static final String MEAN = "mean, ms";
    private static final String P99 = "p99, ms";
    private static final String LEADER = "processor time each, leader, us";
    private static final String READY = "start to ready, s";

    static Measurement of(Report report, ProcessorProbe probe, int leader, Cluster cluster) throws IOException {
        double micros = report.count() == 0 ? 0 : 1e6 / report.count();
        int followers = cluster.pids().size() - 1;
        return new Measurement(
                report,
                probe.seconds(leader) * micros,
                followers == 0 ? 0 : (probe.sum() - probe.seconds(leader)) * micros / followers,
                cluster.residentMebibytes(),
                cluster.readySeconds());
    }

    static void printSummary(Table table) {
        table.printSummary(
                List.of("throughput", "mean", "p99", "leader's processor", "memory", "ready"),
                List.of(RATE, MEAN, P99, LEADER, Figure.MEMORY, READY));
    }

    List<Figure> figures(boolean withSlowest) {
        Report.Latency latency = report.latency();
        double slowest = withSlowest ? latency.max() : 0;
        List<Figure> figures = new ArrayList<>(List.of(
                Figure.cost(MEAN, latency.mean()),
                Figure.cost("p50, ms", latency.p50()),
                Figure.cost(P99, latency.p99()),
                Figure.cost("p99.9, ms", latency.p999()),
                new Figure("slowest, in all rounds, ms", slowest, Figure.Better.LESS, Statistic.MAXIMUM),
                Figure.cost(LEADER, leaderMicros),
                Figure.cost("processor time each, a follower, us", followerMicros),
                Figure.cost("processor time each, the load, us", report.generatorMicros()),
                Figure.cost(Figure.MEMORY, residentMebibytes),
                Figure.cost(READY, readySeconds)));
        // There are no followers, or h2load does not report this figure.
        figures.removeIf(figure -> figure.value() == 0);
        figures.add(0, Figure.throughput(RATE, report.perSecond()));
        figures.add(Figure.errors(report.errorCount()));
        return figures;
    }
}
