package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.LoadOptions;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.Target;
import dev.akkad.ctl.cli.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The rows about many keys, and about the memory that remains after a load. All load is from etcd's Go client. */
final class ScaleRows {
    /** The rows that take {@code --stored-keys}. */
    static final Set<Topic> SIZED = Set.of(Topic.MILLION, Topic.TEN_MILLION);

    private static final long QUOTA_BYTES = 16 * StorageOptions.GIB;
    private static final int CLIENTS = 300;
    private static final int STORED_KEYS_MIN = 100;
    private static final int STEP_SECONDS_MAX = 3600;
    private static final int PAGE_KEYS = 500;

    private static final String ANONYMOUS = "memory without mapped files";

    private final ClientRows clients;
    private final OverviewOptions options;
    private final Values flags;

    ScaleRows(ClientRows clients, OverviewOptions options, Values flags) {
        LoadSettings.atLeast("--stored-keys", flags.count("stored-keys"), STORED_KEYS_MIN);
        this.clients = clients;
        this.options = options;
        this.flags = flags;
    }

    List<Series> series() {
        List<Series> series = new ArrayList<>();
        for (int members : clients.sizes(1)) {
            series.add(new Series(Topic.BURST, starter(members, ""), this::burst).labelled(Cluster.title(members)));
            series.add(new Series(Topic.MILLION, starter(members, ""), this::million).labelled(Cluster.title(members)));
        }
        for (int members : clients.sizes(3)) {
            series.add(new Series(
                            Topic.TEN_MILLION, starter(members, "-Xmx1500m " + PauseLog.JAVA_OPTION), this::tenMillion)
                    .labelled(Cluster.title(members)));
        }
        return series;
    }

    private static Series.Starter starter(int members, String javaOptions) {
        return (product, directory) ->
                Cluster.start(product.withQuota(QUOTA_BYTES).withJavaOptions(javaOptions), members, directory);
    }

    private int given(String flag, int usual) {
        return flags.isGiven(flag) ? flags.count(flag) : usual;
    }

    private List<Figure> burst(Cluster cluster) throws IOException, InterruptedException {
        Report puts = new Store(cluster, "--value-size=" + options.valueLength())
                .run(options.seconds().orElse(20), "put", options.space().keys(), "--compact-every=5s");
        double loaded = cluster.residentMebibytes();

        TimeUnit.MILLISECONDS.sleep((long) (options.age() * 1000));
        return List.of(
                new Figure("puts a second", puts.perSecond()),
                new Figure("memory at the end of the load, MiB", loaded),
                new Figure("memory " + Figure.text(options.age()) + " s later, MiB", cluster.residentMebibytes()));
    }

    private List<Figure> million(Cluster cluster) throws IOException, InterruptedException {
        int keys = given("stored-keys", 1_000_000);
        Store store = new Store(cluster, "--value-size=" + given("value-size", 1000));
        List<Figure> figures = new ArrayList<>();

        figures.addAll(store.putFigures("filling", store.run("fill", keys)));
        figures.addAll(store.putFigures("overwriting", store.run("put", keys, "--total=" + keys * 3L / 10)));

        figures.add(
                new Figure("count all keys, ms", 1000 * store.run("count", keys).seconds()));
        figures.add(new Figure(
                "first page of 500, ms",
                1000 * store.run("first", Math.min(keys, PAGE_KEYS)).seconds()));
        figures.add(new Figure(
                "list a tenth of the keys, s", store.run("first", keys / 10).seconds()));
        figures.add(new Figure("HashKV, s", store.run("hashkv", keys).seconds()));
        figures.add(new Figure("snapshot, s", store.run("snapshot", keys).seconds()));
        figures.add(new Figure("compact what was overwritten, s", store.compact()));
        figures.add(new Figure("defragment, s", store.run("defragment", keys).seconds()));
        figures.add(store.restart());
        return figures;
    }

    /** The same figures at a tenth of the keys and at all, to show how they grow. */
    private List<Figure> tenMillion(Cluster cluster) throws IOException, InterruptedException {
        int keys = given("stored-keys", 10_000_000);
        double seconds = options.seconds().orElse(600);
        Store store = new Store(cluster, "--value-size=" + given("value-size", 100), "--pods");

        List<Figure> figures = new ArrayList<>(grow(store, 0, keys / 10, seconds / 10));
        figures.addAll(grow(store, keys / 10, keys, seconds));
        return figures;
    }

    private static List<Figure> grow(Store store, int from, int keys, double seconds)
            throws IOException, InterruptedException {
        Cluster cluster = store.cluster;
        long term = store.term();
        store.run("fill", keys - from, "--first-key=" + from, "--batch=100");
        List<Figure> figures = new ArrayList<>();

        PauseLog pauses = new PauseLog(cluster);
        Report puts = store.run(
                seconds,
                "put",
                keys,
                "--compact-every=" + GoLoad.duration(Math.min(30, seconds / 2)),
                "--warmup=" + GoLoad.duration(Math.min(30, seconds / 2)));
        figures.addAll(store.putFigures("overwriting", puts));
        figures.add(new Figure("overwriting, slowest put, ms", puts.latency().max()));
        figures.add(new Figure("overwriting, longest pause of a JVM, ms", pauses.longestMillis()));
        figures.add(new Figure("elections", (double) (store.term() - term)));

        store.compact();
        figures.add(
                new Figure("count all keys, ms", 1000 * store.run("count", keys).seconds()));
        if (cluster.product().isAkkad()) {
            figures.add(new Figure(
                    "whole live heap, bytes a key", LiveHeap.mebibytes(store.leaderPid()) * (1 << 20) / keys));
        }
        figures.add(store.restart());
        return figures.stream()
                .filter(figure -> !Double.isNaN(figure.value()))
                .map(figure ->
                        new Figure(String.format(Locale.ROOT, "%,d keys, %s", keys, figure.name()), figure.value()))
                .toList();
    }

    /** A cluster, and the shape of its keys and values. */
    private final class Store {
        private final Cluster cluster;
        private final List<String> shape;

        Store(Cluster cluster, String... shape) {
            this.cluster = cluster;
            this.shape = List.of(shape);
        }

        /** For a workload that ends by itself. */
        Report run(String workload, int keys, String... more) throws IOException, InterruptedException {
            return run(STEP_SECONDS_MAX, workload, keys, more);
        }

        Report run(double seconds, String workload, int keys, String... more) throws IOException, InterruptedException {
            List<String> all = new ArrayList<>(List.of(
                    "--workload=" + workload,
                    "--keys=" + keys,
                    "--clients=" + CLIENTS,
                    "--connections=" + LoadOptions.connectionsFor(CLIENTS)));
            all.addAll(shape);
            all.addAll(List.of(more));
            return clients.load(cluster, seconds, Probe.NONE, all.toArray(String[]::new))
                    .report();
        }

        /** Call it right after the puts. */
        List<Figure> putFigures(String doing, Report puts) throws IOException {
            return List.of(
                    new Figure(doing + ", puts a second", puts.perSecond()),
                    new Figure(doing + ", 99th percentile, ms", puts.latency().p99()),
                    new Figure(doing + ", " + ANONYMOUS + ", MiB", cluster.mean(ProcessFigures::anonymousMebibytes)));
        }

        long leaderPid() throws IOException, InterruptedException {
            List<Target> endpoints = cluster.endpoints();
            return cluster.pids().get(endpoints.indexOf(Members.leader(endpoints)));
        }

        long term() throws IOException, InterruptedException {
            return Members.status(Members.leader(cluster.endpoints())).getRaftTerm();
        }

        /** Returns the seconds until the revisions are removed. */
        double compact() throws IOException, InterruptedException {
            run("fill", 1); // the load may have compacted its last revision
            Target leader = Members.leader(cluster.endpoints());
            long revision = Members.revision(leader);
            long begin = System.nanoTime();
            Members.compact(leader, revision, STEP_SECONDS_MAX);
            return (System.nanoTime() - begin) / 1e9;
        }

        Figure restart() throws IOException, InterruptedException {
            cluster.killAndRestart();
            return new Figure("ready after `kill -9`, s", cluster.readySeconds());
        }
    }
}
