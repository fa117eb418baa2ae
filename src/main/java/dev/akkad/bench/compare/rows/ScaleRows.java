package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.probe.LiveHeap;
import dev.akkad.bench.compare.probe.PauseLog;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The rows about many keys, and about the memory that remains after a load. All load is from etcd's Go client. */
public final class ScaleRows {
    private static final long QUOTA_BYTES = 16 * Disk.GIB;
    private static final int STEP_SECONDS_MAX = 3600;
    private static final int PAGE_KEYS = 500;

    private final Options options;
    private final Cluster cluster;
    private final GoClients clients;

    /** Whether keys are named like Kubernetes' pods. */
    private final boolean pods;

    private ScaleRows(Trial trial, Cluster cluster, int usualValueLength, boolean pods)
            throws IOException, InterruptedException {
        this.options = trial.options();
        this.cluster = cluster;
        this.clients = trial.load(cluster, options.count("value-size", usualValueLength));
        this.pods = pods;
    }

    public static void burst(Trial trial) throws IOException, InterruptedException {
        rounds(trial, "burst", 1, "", cluster -> new ScaleRows(trial, cluster, 256, false).loadAndRest());
    }

    public static void million(Trial trial) throws IOException, InterruptedException {
        rounds(trial, "million", 1, "", cluster -> new ScaleRows(trial, cluster, 1000, false).fillAndMaintain());
    }

    public static void tenMillion(Trial trial) throws IOException, InterruptedException {
        String javaOptions = "-Xmx1500m " + PauseLog.JAVA_OPTION;
        rounds(trial, "ten-million", 3, javaOptions, cluster -> new ScaleRows(trial, cluster, 100, true).growTwice());
    }

    private static void rounds(Trial trial, String row, int usualMembers, String javaOptions, Rounds.Measure measure)
            throws IOException, InterruptedException {
        for (int members : trial.options().sizes(usualMembers)) {
            new Rounds(trial, row, Cluster.title(members) + ": ", measure)
                    .onNewClusters((server, own) ->
                            Cluster.start(server.withQuota(QUOTA_BYTES).withJavaOptions(javaOptions), members, own));
        }
    }

    private List<Figure> loadAndRest() throws IOException, InterruptedException {
        Report puts = run(load("put", options.count("keys")).compactEvery(5), options.number("seconds", 20));
        double loaded = cluster.residentMebibytes();
        double rest = options.number("age");
        TimeUnit.MILLISECONDS.sleep((long) (rest * 1000));
        return List.of(
                Figure.throughput("puts a second", puts.perSecond()),
                Figure.cost("memory at the end of the load, MiB", loaded),
                Figure.cost("memory " + Figure.text(rest) + " s later, MiB", cluster.residentMebibytes()));
    }

    private List<Figure> fillAndMaintain() throws IOException, InterruptedException {
        int keys = options.count("stored-keys");
        List<Figure> figures = new ArrayList<>(putFigures("filling", finish(load("fill", keys))));
        figures.addAll(putFigures("overwriting", finish(load("put", keys).with("total", keys * 3L / 10))));
        figures.add(Figure.cost("count all keys, ms", 1000 * seconds("count", keys)));
        figures.add(Figure.cost("first page of 500, ms", 1000 * seconds("first", Math.min(keys, PAGE_KEYS))));
        figures.add(Figure.cost("list a tenth of the keys, s", seconds("first", keys / 10)));
        figures.add(Figure.cost("HashKV, s", seconds("hashkv", keys)));
        figures.add(Figure.cost("snapshot, s", seconds("snapshot", keys)));
        figures.add(Figure.cost("compact what was overwritten, s", compact()));
        figures.add(Figure.cost("defragment, s", seconds("defragment", keys)));
        figures.add(restart());
        return figures;
    }

    /** The same figures at a tenth of the keys and at all, to show how they grow. */
    private List<Figure> growTwice() throws IOException, InterruptedException {
        int keys = options.count("stored-keys", 10_000_000);
        double seconds = options.number("seconds", 600);
        List<Figure> figures = new ArrayList<>(grow(0, keys / 10, seconds / 10));
        figures.addAll(grow(keys / 10, keys, seconds));
        return figures;
    }

    private List<Figure> grow(int from, int keys, double seconds) throws IOException, InterruptedException {
        long term = Members.status(leader()).getRaftTerm();
        finish(load("fill", keys - from).with("first-key", from).with("batch", 100));
        PauseLog pauses = new PauseLog(cluster);
        double period = Math.min(30, seconds / 2);
        Report puts = run(load("put", keys).compactEvery(period).warmUp(period), seconds);
        List<Figure> figures = new ArrayList<>(putFigures("overwriting", puts));
        figures.add(Figure.cost("overwriting, slowest put, ms", puts.latency().max()));
        figures.add(Figure.cost("overwriting, longest pause of a JVM, ms", pauses.longestMillis()));
        figures.add(Figure.cost("elections", (double) (Members.status(leader()).getRaftTerm() - term)));
        compact();
        figures.add(Figure.cost("count all keys, ms", 1000 * seconds("count", keys)));
        if (cluster.product().isAkkad()) {
            List<Target> endpoints = cluster.endpoints();
            long pid = cluster.pids().get(endpoints.indexOf(Members.leader(endpoints)));
            figures.add(Figure.cost("whole live heap, bytes a key", LiveHeap.mebibytes(pid) * (1 << 20) / keys));
        }
        figures.add(restart());
        return figures.stream()
                .filter(figure -> !Double.isNaN(figure.value()))
                .map(figure -> figure.prefixed(String.format(Locale.ROOT, "%,d keys, ", keys)))
                .toList();
    }

    private GoClients.Run load(String workload, int keys) {
        return clients.of(workload, keys).with("pods", pods);
    }

    private static Report run(GoClients.Run load, double seconds) throws IOException, InterruptedException {
        return load.runWithoutErrors(seconds, Probe.NONE).report();
    }

    /** For a workload that ends by itself. */
    private static Report finish(GoClients.Run load) throws IOException, InterruptedException {
        return run(load, STEP_SECONDS_MAX);
    }

    private double seconds(String workload, int keys) throws IOException, InterruptedException {
        return finish(load(workload, keys)).seconds();
    }

    /** Call it right after the puts. */
    private List<Figure> putFigures(String doing, Report puts) throws IOException {
        double memory = cluster.mean(ProcessFigures::anonymousMebibytes);
        return List.of(
                Figure.throughput(doing + ", puts a second", puts.perSecond()),
                Figure.cost(doing + ", 99th percentile, ms", puts.latency().p99()),
                Figure.cost(doing + ", memory without mapped files, MiB", memory));
    }

    private Target leader() throws IOException, InterruptedException {
        return Members.leader(cluster.endpoints());
    }

    /** Returns the seconds until the revisions are removed. */
    private double compact() throws IOException, InterruptedException {
        finish(load("fill", 1)); // the load may have compacted its last revision
        Target leader = leader();
        long revision = Members.revision(leader);
        long begin = System.nanoTime();
        Members.compact(leader, revision, STEP_SECONDS_MAX);
        return (System.nanoTime() - begin) / 1e9;
    }

    private Figure restart() throws IOException, InterruptedException {
        cluster.killAndRestart();
        return Figure.cost("ready after `kill -9`, s", cluster.readySeconds());
    }
}
