package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Report;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.List;

/** The rows fan-out and gateway, which imitate the clients of other projects. */
public final class ClientRows {
    private static final List<Integer> WATCHERS = List.of(1_000, 10_000);
    private static final int EVENTS = 2_000_000;
    private static final int WARM_WATCHERS = 5_000;
    private static final int WARM_KEYS = 1_000;
    private static final int WARM_UP_RUNS = 3;
    private static final String WARM_HEAP = "-Xmx256m";
    private static final int EVENT_BYTES = 4;
    private static final double FAN_OUT_SECONDS_MAX = 600;
    private static final double GATEWAY_SECONDS = 20;

    private ClientRows() {}

    public static void fanOut(Trial trial) throws IOException, InterruptedException {
        for (int members : trial.options().sizes(1)) {
            for (int watchers : WATCHERS) {
                String prefix = Cluster.title(members) + ", " + watchers + " watchers: ";
                new Rounds(trial, "fan-out", prefix, cluster -> fanOut(trial, cluster, watchers, 1, EVENTS / watchers))
                        .onNewClusters((server, own) -> Cluster.start(server, members, own));
            }
            String prefix = Cluster.title(members) + ", warm, " + WARM_WATCHERS + " watchers of a prefix: ";
            new Rounds(trial, "fan-out", prefix, cluster -> warmFanOut(trial, cluster))
                    .onNewClusters((server, own) -> Cluster.start(server.withJavaOptions(WARM_HEAP), members, own));
        }
    }

    private static List<Figure> warmFanOut(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        for (int run = 0; run < WARM_UP_RUNS; run++) {
            fanOut(trial, cluster, WARM_WATCHERS, WARM_KEYS, EVENTS / WARM_WATCHERS);
        }
        return fanOut(trial, cluster, WARM_WATCHERS, WARM_KEYS, WARM_KEYS);
    }

    private static List<Figure> fanOut(Trial trial, Cluster cluster, int watchers, int keys, int puts)
            throws IOException, InterruptedException {
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        GoLoad.Outcome outcome = trial.load(cluster, EVENT_BYTES)
                .of("fan-out", keys)
                .with("watchers", watchers)
                .with("total", puts)
                .with("clients", 10)
                .with("connections", 10)
                .runWithoutErrors(FAN_OUT_SECONDS_MAX, probe);
        Report report = outcome.report();
        return List.of(
                Figure.throughput("watches created a second", outcome.figure("watches_per_second")),
                Figure.throughput("events a second", report.perSecond()),
                Figure.cost("processor time of an event, us", probe.sum() * 1e6 / report.count()),
                Figure.cost("processor time of an event, the load, us", report.generatorMicros()),
                Figure.cost("peak " + Figure.MEMORY, cluster.mean(ProcessFigures::peakMebibytes)));
    }

    public static void gateway(Trial trial) throws IOException, InterruptedException {
        for (int members : trial.options().sizes(3)) {
            new Rounds(trial, "gateway", Cluster.title(members) + ", 10 puts/s: ", cluster -> gateway(trial, cluster))
                    .onNewClusters((server, own) -> Cluster.start(server, members, own));
        }
    }

    private static List<Figure> gateway(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        Options options = trial.options();
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        Report report = trial.load(cluster, options.count("value-size"))
                .of("gateway", options.count("keys"))
                .with("clients", 1)
                .with("connections", 1)
                .with("rate", 10)
                .warmUp(1)
                .runWithoutErrors(options.number("seconds", GATEWAY_SECONDS), probe)
                .report();
        return List.of(
                Figure.cost("median, ms", report.latency().p50()),
                Figure.cost("99th percentile, ms", report.latency().p99()),
                Figure.cost(Figure.PROCESSOR, probe.millisPerSecond()));
    }
}
