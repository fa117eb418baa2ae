package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BesideLists;
import dev.akkad.bench.KeySpace;
import dev.akkad.bench.LoadRun;
import dev.akkad.bench.LoadSettings;
import dev.akkad.bench.Members;
import dev.akkad.bench.MixLoad;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.UnaryLoad;
import dev.akkad.bench.WatchLoad;
import dev.akkad.bench.Workload;
import dev.akkad.bench.compare.load.Load;
import dev.akkad.bench.compare.load.LoadGenerator;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Output;
import dev.akkad.bench.compare.report.Statistic;
import dev.akkad.bench.compare.trial.Options;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The measurements of the overview, each made once on a running cluster. */
final class OverviewRows {
    private static final List<Load> WARM_LOADS = Load.parseAll("put1,put100,put1000,txn100,txn1000,range100,range1000");
    private static final Load YOUNG_LOAD = new Load(Load.Kind.PUT, 1_000);
    /** Enough that a request which is due seldom waits for a client. */
    private static final int STREAM_CLIENTS = 60;
    /** The time that new connections get before a window, as a share of it. */
    private static final double LEAD_SHARE = 0.25;

    private static final double STREAM_LEAD_SHARE = 0.05;
    private static final long FIRST_PUTS_MAX = 10_000;
    private static final int READERS = 10;
    private static final KeySpace LISTED = new KeySpace(2_500, 32);
    private static final int LISTED_VALUE_BYTES = 1_950;
    private static final int EVENT_BYTES = 256;
    private static final double EVENTS_PER_SECOND = 50;
    private static final double SETTLE_STEP_SECONDS = 0.2;
    private static final double SETTLED_MILLIS_PER_SECOND = 200;

    private static final double WARM_SECONDS = 2;
    private static final double WARMUP_SECONDS = 30;

    private final Options options;
    private final LoadGenerator generator;
    private final Output output;

    /** @param generator for the closed loops: young and the warm rows */
    OverviewRows(Options options, LoadGenerator generator, Output output) {
        this.options = options;
        this.generator = generator;
        this.output = output;
    }

    List<Figure> idle(Cluster cluster, double age) throws IOException, InterruptedException {
        pause(age - cluster.ageSeconds());
        String load = "idle, from " + Figure.text(age) + " s: ";
        return List.of(
                Figure.cost(load + Figure.PROCESSOR, watch(cluster, options.number("idle-seconds"))),
                Figure.cost(load + Figure.MEMORY, cluster.residentMebibytes()));
    }

    /** The puts that a steady stream would have made until the cluster is measured, one at a time without pauses. */
    List<Figure> firstPuts(Cluster cluster) throws IOException, InterruptedException {
        long puts = Math.max(1, Math.min(FIRST_PUTS_MAX, Math.round(options.number("age") * options.number("rate"))));
        return figures(run(new LoadSettings(leader(cluster), 1, 1, 1, puts, 0, 0), puts(), Probe.NONE));
    }

    List<Figure> steady(Cluster cluster) throws IOException, InterruptedException {
        pause(options.number("age") - cluster.ageSeconds());
        String load =
                Figure.text(options.number("rate")) + " puts/s, from " + Figure.text(options.number("age")) + " s: ";
        return stream(
                cluster, load, even(leader(cluster), options.number("steady-seconds"), options.number("rate")), puts());
    }

    /** An API server connects to every member. */
    List<Figure> apiServer(Cluster cluster) throws IOException, InterruptedException {
        return stream(
                cluster,
                options.count("objects") + " objects, " + Figure.text(options.number("apiserver-rate"))
                        + " operations/s: ",
                even(cluster.endpoints(), options.number("apiserver-seconds"), options.number("apiserver-rate")),
                new MixLoad(options.count("objects"), MixLoad.OBJECT_BYTES, true));
    }

    private static LoadSettings even(List<Target> targets, double seconds, double rate) {
        return new LoadSettings(
                targets, STREAM_CLIENTS, targets.size(), 1, 0, seconds * STREAM_LEAD_SHARE, seconds, rate);
    }

    private List<Figure> stream(Cluster cluster, String load, LoadSettings settings, Workload workload)
            throws IOException, InterruptedException {
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        Report report = run(settings, workload, probe);
        return figures(
                report,
                Figure.cost(load + Figure.PROCESSOR, probe.millisPerSecond()),
                Figure.cost(load + "median, ms", report.latency().p50()),
                Figure.cost(load + "99th percentile, ms", report.latency().p99()),
                Figure.cost(load + Figure.MEMORY, cluster.residentMebibytes()));
    }

    /** The load begins as soon as the cluster is ready. */
    List<Figure> young(Cluster cluster) throws IOException, InterruptedException {
        List<Target> leader = leader(cluster);
        double lead = Math.max(0, options.number("young-age") - cluster.ageSeconds());
        Report report = flatOut(leader, YOUNG_LOAD, lead, options.number("young-seconds"));
        String name = YOUNG_LOAD.title() + ", from " + Figure.text(options.number("young-age")) + " s: per second";
        return figures(report, Figure.throughput(name, report.perSecond()));
    }

    List<Figure> lists(Cluster cluster) throws IOException, InterruptedException {
        List<Target> leader = leader(cluster);
        Workload watch = new WatchLoad(new KeySpace(1, LISTED.keyLength()), EVENT_BYTES, 1, false);
        BesideLists load = new BesideLists(watch, leader.get(0), LISTED, READERS);
        try (LoadRun run = LoadRun.connect(new LoadSettings(
                leader, STREAM_CLIENTS, 1, 1, 0, 0, options.number("young-seconds"), EVENTS_PER_SECOND))) {
            run.fill(LISTED, LISTED_VALUE_BYTES);
            Report report = run.run(load, Probe.NONE);
            return figures(
                    report,
                    Figure.cost(
                            "latest watch event beside ten readers of 5 MB, TLS, ms",
                            report.latency().max()),
                    Figure.throughput("lists read meanwhile, per second", load.listed() / report.seconds()));
        }
    }

    List<Figure> start(Cluster cluster) {
        return List.of(Figure.cost("start to ready, s", cluster.readySeconds()));
    }

    /** Puts the keys that ranges read, then runs each load for its share of the warm-up. */
    List<Figure> warmUp(Cluster cluster) throws IOException, InterruptedException {
        try (LoadRun run = LoadRun.connect(new LoadSettings(leader(cluster), STREAM_CLIENTS, 1, 1, 0, 0, 1))) {
            run.fill(options.space(), options.count("value-size"));
        }
        double seconds = options.number("warmup-seconds", WARMUP_SECONDS);
        if (seconds == 0) {
            return List.of();
        }
        return loads(cluster, 0, seconds / WARM_LOADS.size()).stream()
                .filter(figure -> figure.statistic() == Statistic.SUM)
                .toList();
    }

    List<Figure> warm(Cluster cluster) throws IOException, InterruptedException {
        double seconds = options.number("seconds", WARM_SECONDS);
        return loads(cluster, seconds * LEAD_SHARE, seconds);
    }

    private List<Figure> loads(Cluster cluster, double lead, double seconds) throws IOException, InterruptedException {
        List<Figure> figures = new ArrayList<>();
        for (Load load : WARM_LOADS) {
            Report report = flatOut(leader(cluster), load, lead, seconds);
            figures.addAll(figures(report, Figure.throughput(load.title() + ": per second", report.perSecond())));
        }
        // The history of all rounds would exceed the quota.
        Members.compact(leader(cluster).get(0));
        settle(cluster, 2 * seconds);
        return figures;
    }

    /** Waits for work in the background to end, which would be at the other server's cost. */
    private static void settle(Cluster cluster, double secondsMax) throws InterruptedException {
        for (int step = 0; step * SETTLE_STEP_SECONDS < secondsMax; step++) {
            if (watch(cluster, SETTLE_STEP_SECONDS) < SETTLED_MILLIS_PER_SECOND) {
                return;
            }
        }
    }

    /** The members' processor time during a pause, in milliseconds a second. */
    private static double watch(Cluster cluster, double seconds) throws InterruptedException {
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        probe.windowBegins();
        pause(seconds);
        probe.windowEnds();
        return probe.millisPerSecond();
    }

    private Report flatOut(List<Target> leader, Load load, double lead, double seconds)
            throws IOException, InterruptedException {
        return generator.run(new LoadGenerator.Job(leader, load, false, lead, seconds), Probe.NONE);
    }

    private Workload puts() {
        return UnaryLoad.put(options.space(), options.count("value-size"));
    }

    private static Report run(LoadSettings settings, Workload workload, Probe probe)
            throws IOException, InterruptedException {
        try (LoadRun run = LoadRun.connect(settings)) {
            return run.run(workload, probe);
        }
    }

    private List<Figure> figures(Report report, Figure... measured) {
        List<Figure> figures = new ArrayList<>(List.of(measured));
        if (report.errorCount() > 0) {
            output.failOnErrors(report);
            figures.add(Figure.errors(report.errorCount()));
        }
        return figures;
    }

    private static List<Target> leader(Cluster cluster) throws IOException, InterruptedException {
        return List.of(Members.leader(cluster.endpoints()));
    }

    private static void pause(double seconds) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
    }
}
