package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.Target;
import dev.akkad.wire.pb.etcdserverpb.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The storage rows that both servers run: sustained, fixed-rate and reopen. One cluster runs at a time. */
final class StorageComparison {
    /** The most that etcd recommends. Its default would end a run whose compactions lag by a few turns. */
    private static final long QUOTA_BYTES = 8 * StorageOptions.GIB;
    /** A member's log, and its history between two compactions. */
    private static final long LOAD_BYTES = 4 * StorageOptions.GIB;
    /** The time that new connections to a warm cluster get before a window, as a share of it. */
    private static final double LEAD_SHARE = 0.25;

    private final StorageOptions options;
    private final Path goProgram;
    private final List<Product> products;
    private final Path directory;
    private final StorageOutput output;
    private final SideBySide table;

    private interface Trial {
        void on(Cluster cluster, StorageLoad load) throws IOException, InterruptedException;
    }

    StorageComparison(
            StorageOptions options, Path goProgram, List<Product> products, Path directory, StorageOutput output) {
        this.options = options;
        this.goProgram = goProgram;
        this.products = products;
        this.directory = directory;
        this.output = output;
        this.table = new SideBySide(output);
    }

    /** About the most disk space that a cluster takes. */
    static long bytesNeeded(StorageOptions options, int members) {
        return members * (LOAD_BYTES + storeBytesMax(options));
    }

    /** etcd's pages may be half empty. */
    private static long storeBytesMax(StorageOptions options) {
        long loaded = (long) options.space().keys() * options.largeValue();
        long reopened = options.wants(StorageRow.REOPEN)
                ? (long) options.storedKeys() * (options.space().keyLength() + options.smallValue())
                : 0;
        return 2 * Math.max(loaded, reopened);
    }

    void run(List<Integer> sizes) throws IOException, InterruptedException {
        output.beginTable("akkad", "etcd");
        boolean sustained = options.wants(StorageRow.SUSTAINED);
        for (int members : sizes) {
            if (sustained || options.wants(StorageRow.FIXED_RATE)) {
                compare(members, options.smallValue(), this::smallPuts);
            }
            if (sustained && options.largeValue() != options.smallValue()) {
                compare(
                        members,
                        options.largeValue(),
                        (cluster, load) -> sustained(cluster, load, options.largeValue()));
            }
            if (options.wants(StorageRow.REOPEN)) {
                compare(members, options.smallValue(), this::reopen);
            }
        }
    }

    /** Runs a trial on a new cluster of each product, and prints its rows. */
    private void compare(int members, int valueLength, Trial trial) throws IOException, InterruptedException {
        long quota = Math.max(QUOTA_BYTES, 2 * storeBytesMax(options));
        for (Product product : products) {
            Cluster cluster;
            try {
                cluster = Cluster.start(product.withQuota(quota), members, directory.resolve(product.name()));
            } catch (BenchException e) {
                Cleanup.checkNotExiting();
                output.fail("start: " + e.getMessage());
                continue;
            }
            try {
                StorageLoad load = new StorageLoad(goProgram, cluster, options.space(), valueLength, output);
                output.attempt(cluster, "values of " + valueLength + " bytes", () -> trial.on(cluster, load));
            } finally {
                cluster.discard();
            }
        }
        table.print();
    }

    /** The fixed rate follows on the same cluster, which saves it a start and a warm-up. */
    private void smallPuts(Cluster cluster, StorageLoad load) throws IOException, InterruptedException {
        boolean warm = options.wants(StorageRow.SUSTAINED);
        if (warm) {
            sustained(cluster, load, options.smallValue());
        }
        if (options.wants(StorageRow.FIXED_RATE)) {
            StorageLoad.Run run = load.of("put", options.space().keys())
                    .with("rate", options.rate())
                    .warmUp(warm ? options.shortSeconds() * LEAD_SHARE : options.warmupSeconds());
            String what = options.smallValue() + " bytes, " + Figure.text(options.rate()) + " puts/s";
            add(StorageRow.FIXED_RATE, cluster, what, puts(cluster, run, options.shortSeconds(), options.smallValue()));
        }
    }

    private void sustained(Cluster cluster, StorageLoad load, int valueLength)
            throws IOException, InterruptedException {
        StorageLoad.Run run = load.of("put", options.space().keys()).warmUp(options.warmupSeconds());
        add(
                StorageRow.SUSTAINED,
                cluster,
                valueLength + " bytes",
                puts(cluster, run, options.sustainedSeconds(), valueLength));
    }

    private List<Figure> puts(Cluster cluster, StorageLoad.Run run, double seconds, int valueLength)
            throws IOException, InterruptedException {
        Target leader = Members.leader(cluster.endpoints());
        long term = Members.status(leader).getRaftTerm();
        ProcessorProbe processor = new ProcessorProbe(cluster.pids());
        DiskProbe disk = new DiskProbe(cluster);
        GoLoad.Outcome outcome = run.compactEvery(options.compactSeconds()).run(seconds, processor.and(disk));
        Report report = outcome.report();
        StatusResponse status = Members.status(leader);
        return List.of(
                new Figure("puts a second", report.perSecond()),
                new Figure("99th percentile, ms", report.latency().p99()),
                new Figure("slowest put, ms", report.latency().max()),
                new Figure("bytes a member writes for a byte put", disk.writtenBytes() / report.count() / valueLength),
                new Figure("processor time of a put, all members, us", processor.sum() * 1e6 / report.count()),
                new Figure("processor time of a put, the load, us", report.generatorMicros()),
                new Figure("memory of a member, MiB", cluster.residentMebibytes()),
                new Figure("compactions", (double) outcome.compactions()),
                new Figure("store at the end, MiB", status.getDbSize() / (double) (1 << 20)),
                new Figure("elections", (double) (status.getRaftTerm() - term)),
                new Figure("failed calls", (double) report.errorCount()));
    }

    /** Starts without keys, with a tenth of them, and with all. */
    private void reopen(Cluster cluster, StorageLoad load) throws IOException, InterruptedException {
        Starts empty = Starts.measure(cluster, options.starts());
        add(StorageRow.REOPEN, cluster, "no keys", empty.figures());
        int all = options.storedKeys();
        int tenth = all / 10;
        String ofSize = " keys of " + options.smallValue() + " bytes";
        load.fillBeforeStart(0, tenth);
        Starts few = Starts.measure(cluster, options.starts());
        add(StorageRow.REOPEN, cluster, tenth + ofSize, few.figures());
        load.fillBeforeStart(tenth, all);
        Starts many = Starts.measure(cluster, options.starts());
        List<Figure> figures = new ArrayList<>(many.figures());
        figures.add(new Figure(
                "opening the store, s more than without keys", many.storeOpenSeconds() - empty.storeOpenSeconds()));
        // Both heaps also hold the end of the log, which the empty one lacks.
        double heapBytes = (many.liveHeapMebibytes() - few.liveHeapMebibytes()) * (1 << 20);
        figures.add(new Figure("live heap of a further key, bytes", heapBytes / (all - tenth)));
        add(StorageRow.REOPEN, cluster, all + ofSize, figures);
    }

    private void add(StorageRow row, Cluster cluster, String what, List<Figure> figures) {
        table.add(row, cluster.pids().size(), what, cluster.product(), figures);
    }
}
