package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Members;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.probe.DiskProbe;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.probe.Starts;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The storage rows that both servers run: sustained, fixed-rate and reopen. One cluster runs at a time. */
public final class StorageRows {
    /** The most that etcd recommends. Its default would end a run whose compactions lag by a few turns. */
    private static final long QUOTA_BYTES = 8 * Disk.GIB;
    /** The time that new connections to a warm cluster get before a window, as a share of it. */
    private static final double LEAD_SHARE = 0.25;

    private static final double SUSTAINED_SECONDS = 120;
    private static final double RATE = 5_000;
    private static final int STARTS = 3;

    private final Trial trial;
    private final Options options;

    private interface Measure {
        void on(Cluster cluster, GoClients load) throws IOException, InterruptedException;
    }

    private StorageRows(Trial trial) {
        this.trial = trial;
        this.options = trial.options();
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        new StorageRows(trial).measure();
    }

    /** About the most disk space that a cluster takes. */
    public static long bytesNeeded(Options options) {
        return Collections.max(options.sizes()) * (Disk.LOAD_BYTES + storeBytesMax(options));
    }

    /** etcd's pages may be half empty. */
    private static long storeBytesMax(Options options) {
        long loaded = (long) options.space().keys() * options.largeValue();
        long reopened = options.wants("reopen")
                ? (long) options.count("stored-keys") * (options.space().keyLength() + options.smallValue())
                : 0;
        return 2 * Math.max(loaded, reopened);
    }

    private void measure() throws IOException, InterruptedException {
        boolean sustained = options.wants("sustained");
        for (int members : options.sizes()) {
            if (sustained || options.wants("fixed-rate")) {
                compare(members, options.smallValue(), this::smallPuts);
            }
            if (sustained && options.largeValue() != options.smallValue()) {
                compare(
                        members,
                        options.largeValue(),
                        (cluster, load) -> sustained(cluster, load, options.largeValue()));
            }
            if (options.wants("reopen")) {
                compare(members, options.smallValue(), this::reopen);
            }
        }
    }

    /** Measures a new cluster of each server, and prints the figures. */
    private void compare(int members, int valueLength, Measure measure) throws IOException, InterruptedException {
        long quota = Math.max(QUOTA_BYTES, 2 * storeBytesMax(options));
        trial.forEachServer("values of " + valueLength + " bytes", (inner, server) -> {
            Cluster cluster = inner.start(server.withQuota(quota), members);
            measure.on(cluster, inner.load(cluster, valueLength));
        });
        trial.output().flush();
    }

    /** The fixed rate follows on the same cluster, which saves it a start and a warm-up. */
    private void smallPuts(Cluster cluster, GoClients load) throws IOException, InterruptedException {
        boolean warm = options.wants("sustained");
        if (warm) {
            sustained(cluster, load, options.smallValue());
        }
        if (options.wants("fixed-rate")) {
            GoClients.Run run = load.of("put", options.space().keys())
                    .with("rate", options.number("rate", RATE))
                    .warmUp(warm ? options.number("short-seconds") * LEAD_SHARE : options.number("warmup-seconds"));
            String what = options.smallValue() + " bytes, " + Figure.text(options.number("rate", RATE)) + " puts/s";
            add("fixed-rate", cluster, what, puts(cluster, run, options.number("short-seconds"), options.smallValue()));
        }
    }

    private void sustained(Cluster cluster, GoClients load, int valueLength) throws IOException, InterruptedException {
        GoClients.Run run = load.of("put", options.space().keys()).warmUp(options.number("warmup-seconds"));
        add(
                "sustained",
                cluster,
                valueLength + " bytes",
                puts(cluster, run, options.number("seconds", SUSTAINED_SECONDS), valueLength));
    }

    private List<Figure> puts(Cluster cluster, GoClients.Run run, double seconds, int valueLength)
            throws IOException, InterruptedException {
        Target leader = Members.leader(cluster.endpoints());
        long term = Members.status(leader).getRaftTerm();
        ProcessorProbe processor = new ProcessorProbe(cluster.pids());
        DiskProbe disk = new DiskProbe(cluster);
        GoLoad.Outcome outcome = run.compactEvery(options.compactSeconds()).run(seconds, processor.and(disk));
        Report report = outcome.report();
        StatusResponse status = Members.status(leader);
        return List.of(
                Figure.throughput("puts a second", report.perSecond()),
                Figure.cost("99th percentile, ms", report.latency().p99()),
                Figure.cost("slowest put, ms", report.latency().max()),
                Figure.cost("bytes a member writes for a byte put", disk.writtenBytes() / report.count() / valueLength),
                Figure.cost("processor time of a put, all members, us", processor.sum() * 1e6 / report.count()),
                Figure.cost("processor time of a put, the load, us", report.generatorMicros()),
                Figure.cost("memory of a member, MiB", cluster.residentMebibytes()),
                Figure.neutral("compactions", (double) outcome.compactions()),
                Figure.cost("store at the end, MiB", status.getDbSize() / (double) (1 << 20)),
                Figure.cost("elections", (double) (status.getRaftTerm() - term)),
                Figure.cost("failed calls", (double) report.errorCount()));
    }

    /** Starts without keys, with a tenth of them, and with all. */
    private void reopen(Cluster cluster, GoClients load) throws IOException, InterruptedException {
        Starts empty = Starts.measure(cluster, options.count("rounds", STARTS));
        add("reopen", cluster, "no keys", empty.figures());
        int all = options.count("stored-keys");
        int tenth = all / 10;
        String ofSize = " keys of " + options.smallValue() + " bytes";
        load.fillBeforeStart(0, tenth);
        Starts few = Starts.measure(cluster, options.count("rounds", STARTS));
        add("reopen", cluster, tenth + ofSize, few.figures());
        load.fillBeforeStart(tenth, all);
        Starts many = Starts.measure(cluster, options.count("rounds", STARTS));
        List<Figure> figures = new ArrayList<>(many.figures());
        figures.add(Figure.cost(
                "opening the store, s more than without keys", many.storeOpenSeconds() - empty.storeOpenSeconds()));
        // Both heaps also hold the end of the log, which the empty one lacks.
        double heapBytes = (many.liveHeapMebibytes() - few.liveHeapMebibytes()) * (1 << 20);
        figures.add(Figure.cost("live heap of a further key, bytes", heapBytes / (all - tenth)));
        add("reopen", cluster, all + ofSize, figures);
    }

    private void add(String row, Cluster cluster, String what, List<Figure> figures) {
        trial.add(row, cluster.product(), cluster.pids().size(), what, figures);
    }
}
