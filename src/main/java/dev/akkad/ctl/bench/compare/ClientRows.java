package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.ReportText;
import dev.akkad.ctl.bench.kube.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The rows in which other projects' clients load a cluster: {@link Topic#CLIENTS}. */
final class ClientRows {
    private static final List<Integer> WATCHERS = List.of(1_000, 10_000);
    private static final int EVENTS = 2_000_000;
    private static final double FAN_OUT_SECONDS_MAX = 600;
    private static final double GATEWAY_SECONDS = 20;
    private static final double OLD_SECONDS = 20;

    private final OverviewOptions options;
    private final Path goProgram;
    private final List<Integer> sizes;

    /** @param sizes of the clusters; empty for each row's own */
    ClientRows(OverviewOptions options, Path goProgram, List<Integer> sizes) {
        this.options = options;
        this.goProgram = goProgram;
        this.sizes = sizes;
    }

    List<Series> throughKubernetes(Programs programs, Path directory) throws IOException, InterruptedException {
        KubernetesTrials trials = new KubernetesTrials(programs, goProgram, directory);
        List<Series> series = new ArrayList<>();
        for (int members : sizes(1)) {
            Series.Starter starter = (product, own) -> trials.startStore(product, members, own);
            Series.Starter aged = (product, own) -> trials.age(starter.start(product, own), options.oldAge());
            Overview.Trial old =
                    cluster -> trials.old(cluster, options.seconds().orElse(OLD_SECONDS));
            series.add(new Series(Topic.KUBERNETES, starter, trials::firstMinute).labelled(Cluster.title(members)));
            series.add(new Series(Topic.KUBERNETES_OLD, aged, old)
                    .labelled(Cluster.title(members) + ", from " + Figure.text(options.oldAge()) + " s"));
        }
        return series;
    }

    List<Series> direct() {
        List<Series> series = new ArrayList<>();
        for (int members : sizes(1)) {
            for (int watchers : WATCHERS) {
                series.add(new Series(Topic.FAN_OUT, plain(members), cluster -> fanOut(cluster, watchers))
                        .labelled(Cluster.title(members) + ", " + watchers + " watchers"));
            }
        }
        for (int members : sizes(3)) {
            series.add(new Series(Topic.GATEWAY, plain(members), this::gateway)
                    .labelled(Cluster.title(members) + ", 10 puts/s"));
        }
        return series;
    }

    List<Integer> sizes(int usual) {
        return sizes.isEmpty() ? List.of(usual) : sizes;
    }

    private static Series.Starter plain(int members) {
        return (product, directory) -> Cluster.start(product, members, directory);
    }

    private List<Figure> fanOut(Cluster cluster, int watchers) throws IOException, InterruptedException {
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        GoLoad.Outcome outcome = load(
                cluster,
                FAN_OUT_SECONDS_MAX,
                probe,
                "--workload=fan-out",
                "--watchers=" + watchers,
                "--total=" + EVENTS / watchers,
                "--clients=10",
                "--connections=10",
                "--value-size=4");
        Report report = outcome.report();
        return List.of(
                new Figure("watches created a second", outcome.figure("watches_per_second")),
                new Figure("events a second", report.perSecond()),
                new Figure("processor time of an event, us", probe.sum() * 1e6 / report.count()),
                new Figure("processor time of an event, the load, us", report.generatorMicros()),
                new Figure("peak " + Trials.MEMORY, cluster.mean(ProcessFigures::peakMebibytes)));
    }

    private List<Figure> gateway(Cluster cluster) throws IOException, InterruptedException {
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        Report report = load(
                        cluster,
                        options.seconds().orElse(GATEWAY_SECONDS),
                        probe,
                        "--workload=gateway",
                        "--rate=10",
                        "--warmup=1s",
                        "--keys=" + options.space().keys(),
                        "--value-size=" + options.valueLength())
                .report();
        return List.of(
                new Figure("median, ms", report.latency().p50()),
                new Figure("99th percentile, ms", report.latency().p99()),
                new Figure(Trials.PROCESSOR, probe.millisPerSecond()));
    }

    GoLoad.Outcome load(Cluster cluster, double seconds, Probe probe, String... flags)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                goProgram.toString(),
                "--endpoints=" + Members.leader(cluster.endpoints()),
                "--key-size=" + options.space().keyLength(),
                "--duration=" + GoLoad.duration(seconds)));
        command.addAll(List.of(flags));
        GoLoad.Outcome outcome = GoLoad.run(command, seconds, probe);
        if (outcome.report().errorCount() > 0) {
            throw new BenchException(ReportText.plain(outcome.report()).stripTrailing());
        }
        return outcome;
    }
}
