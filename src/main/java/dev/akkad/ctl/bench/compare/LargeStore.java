package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The large rows: one member of akkad, filled once for all of them, in eighths. Only keys of the first eighth are
 * overwritten.
 */
final class LargeStore {
    private static final String HEAP = "-Xmx2g";
    private static final int EIGHTHS = 8;
    private static final int CATCH_UP_EIGHTHS = 3;
    /** The log, and what the loads of a fixed duration write. */
    private static final long LOAD_BYTES = 4 * StorageOptions.GIB;
    /** Calls a second beside a compaction or a defragmentation. */
    private static final int MIXED_RATE = 1_000;
    /** The time that a load gets before its window, as a share of it. */
    private static final double LEAD_SHARE = 0.25;

    private static final double CATCH_UP_BYTES_PER_SECOND_MIN = 20e6;
    private static final double START_SECONDS_MAX = 120;
    private static final double NONE = Double.NaN;

    private final StorageOptions options;
    private final Cluster cluster;
    private final StorageLoad load;
    private final Path directory;
    private final StorageOutput output;
    private final int keys;
    /** The working set, which fits the page cache. */
    private final int hotKeys;

    private int filledEighths;

    /** The loads on the empty store. */
    private record Speeds(Report puts, Report gets) {}

    private LargeStore(StorageOptions options, Cluster cluster, Path goProgram, Path directory, StorageOutput output) {
        this.options = options;
        this.cluster = cluster;
        this.load = new StorageLoad(goProgram, cluster, options.space(), options.largeValue(), output);
        this.directory = directory;
        this.output = output;
        this.keys = (int) (options.largeBytes() / options.largeValue());
        this.hotKeys = Math.min(options.space().keys(), keysOf(1));
    }

    /** About the most disk space that the rows take: the store, and a learner's or the overwritten values. */
    static long bytesNeeded(StorageOptions options) {
        long eighth = options.largeBytes() / EIGHTHS;
        return LOAD_BYTES + eighth * (onlyCatchesUp(options) ? 2 * CATCH_UP_EIGHTHS + 1 : EIGHTHS + 1);
    }

    private static boolean onlyCatchesUp(StorageOptions options) {
        return StorageRow.LARGE.stream().filter(options::wants).allMatch(StorageRow.LARGE_CATCH_UP::equals);
    }

    static void run(StorageOptions options, Product akkad, Path goProgram, Path directory, StorageOutput output)
            throws IOException, InterruptedException {
        Product product = akkad.withQuota(2 * bytesNeeded(options)).withJavaOptions(HEAP);
        Cluster cluster = Cluster.start(product, 1, directory.resolve("large"));
        try {
            output.beginTable("measured", "reference");
            output.attempt(cluster, "large", new LargeStore(options, cluster, goProgram, directory, output)::measure);
        } finally {
            cluster.discard();
        }
    }

    private void measure() throws IOException, InterruptedException {
        Speeds empty = options.wants(StorageRow.LARGE_SPEED) ? speedsWhenEmpty() : null;
        fillTo(1);
        if (empty != null) {
            // The fill has overwritten all that those loads put.
            reclaim();
        }
        fillTo(CATCH_UP_EIGHTHS);
        row(StorageRow.LARGE_CATCH_UP, this::catchUp);
        if (onlyCatchesUp(options)) {
            return;
        }
        fillTo(EIGHTHS);
        if (empty != null) {
            row(StorageRow.LARGE_SPEED, () -> speed(empty));
        }
        row(StorageRow.LARGE_DEFRAG, () -> defragment(empty != null));
        row(StorageRow.LARGE_START, this::start);
    }

    private void row(StorageRow row, StorageOutput.Step step) throws IOException, InterruptedException {
        if (options.wants(row)) {
            output.attempt(cluster, row.word(), step);
        }
    }

    private int keysOf(int eighths) {
        return (int) ((long) keys * eighths / EIGHTHS);
    }

    private long filledBytes() {
        return (long) keysOf(filledEighths) * options.largeValue();
    }

    private void fillTo(int eighths) throws IOException, InterruptedException {
        while (filledEighths < eighths) {
            load.fill(keysOf(filledEighths), keysOf(filledEighths + 1));
            filledEighths++;
            output.progress("filled " + Disk.gibibytes(filledBytes()) + " GiB");
        }
    }

    private void reclaim() throws IOException, InterruptedException {
        mixed().during("compaction");
        mixed().during("defragmentation");
    }

    private Speeds speedsWhenEmpty() throws IOException, InterruptedException {
        load.fill(0, hotKeys);
        // Long enough that the full store is not favoured by a JVM that has compiled more.
        if (options.warmupSeconds() > 0) {
            load.of("mixed", hotKeys)
                    .compactEvery(options.compactSeconds())
                    .run(2 * options.warmupSeconds(), Probe.NONE);
            reclaim();
        }
        Report gets = gets(load.of("range", hotKeys), Probe.NONE);
        Report puts = overwrite();
        output.progress("empty store: " + Figure.text(puts.perSecond()) + " puts and " + Figure.text(gets.perSecond())
                + " gets a second");
        return new Speeds(puts, gets);
    }

    private Report gets(StorageLoad.Run run, Probe probe) throws IOException, InterruptedException {
        return run.warmUp(options.shortSeconds() * LEAD_SHARE)
                .run(options.shortSeconds(), probe)
                .report();
    }

    /** Puts random keys of the first eighth, at most half as many as it has. */
    private Report overwrite() throws IOException, InterruptedException {
        return load.of("put", keysOf(1))
                .with("total", keysOf(1) / 2)
                .run(options.shortSeconds(), Probe.NONE)
                .report();
    }

    private void speed(Speeds empty) throws IOException, InterruptedException {
        StorageRow row = StorageRow.LARGE_SPEED;
        Report hot = gets(load.of("range", hotKeys).with("key-stride", keys / hotKeys), Probe.NONE);
        line(
                row,
                "gets a second of " + hotKeys + " cached keys; empty store",
                hot.perSecond(),
                empty.gets().perSecond());
        DiskProbe disk = new DiskProbe(cluster);
        Report all = gets(load.of("range", keys), disk);
        line(
                row,
                "gets a second of all keys; empty store",
                all.perSecond(),
                empty.gets().perSecond());
        line(
                row,
                "bytes read from disk for a byte of these",
                disk.readBytes() / all.count() / options.largeValue(),
                NONE);
        Report puts = overwrite();
        line(row, "puts a second; empty store", puts.perSecond(), empty.puts().perSecond());
        line(
                row,
                "slowest put, ms; empty store",
                puts.latency().max(),
                empty.puts().latency().max());
    }

    private StorageLoad.Run mixed() {
        return load.of("mixed", hotKeys).with("rate", MIXED_RATE);
    }

    private void defragment(boolean overwritten) throws IOException, InterruptedException {
        StorageRow row = StorageRow.LARGE_DEFRAG;
        if (!overwritten) {
            overwrite();
        }
        // Brings the working set into the page cache, which would otherwise favour the later windows.
        load.fill(0, hotKeys);
        double lead = options.shortSeconds() * LEAD_SHARE / 2;
        Report.Latency without = mixed().warmUp(lead)
                .run(options.shortSeconds(), Probe.NONE)
                .report()
                .latency();
        double before = storeMebibytes();
        for (String maintenance : List.of("compaction", "defragmentation")) {
            Report report = mixed().warmUp(lead).during(maintenance);
            line(row, maintenance + ", s", report.seconds(), NONE);
            line(
                    row,
                    "median during " + maintenance + ", ms; without",
                    report.latency().p50(),
                    without.p50());
            line(
                    row,
                    "99th percentile during " + maintenance + ", ms; without",
                    report.latency().p99(),
                    without.p99());
            line(
                    row,
                    "slowest call during " + maintenance + ", ms; without",
                    report.latency().max(),
                    without.max());
        }
        line(row, "store afterwards, MiB; before", storeMebibytes(), before);
    }

    private double storeMebibytes() throws IOException, InterruptedException {
        return Members.status(cluster.endpoints().get(0)).getDbSize() / (double) (1 << 20);
    }

    private void catchUp() throws IOException, InterruptedException {
        StorageRow row = StorageRow.LARGE_CATCH_UP;
        long bytes = filledBytes();
        // As many bytes as the learner writes, and first: a short run just after a deletion can be three times as fast.
        double disk = Disk.syncedWriteSpeed(directory, bytes);
        double seconds = cluster.catchUpLearner(START_SECONDS_MAX + bytes / CATCH_UP_BYTES_PER_SECOND_MIN);
        line(row, "a second member's start to caught up, s", seconds, NONE);
        line(row, "MB/s; synced sequential writes", bytes / seconds / 1e6, disk / 1e6);
    }

    private void start() throws IOException, InterruptedException {
        StorageRow row = StorageRow.LARGE_START;
        line(row, "most memory until the stop, MiB", cluster.mean(ProcessFigures::peakMebibytes), NONE);
        line(row, "store, MiB; its values", storeMebibytes(), filledBytes() / (double) (1 << 20));
        // Once: a second start would find in the page cache all that it reads.
        for (Figure figure : Starts.measure(cluster, 1).figures()) {
            line(row, figure.name(), figure.value(), NONE);
        }
    }

    private void line(StorageRow row, String figure, double measured, double reference) {
        output.line("`" + row.word() + "`, " + Disk.gibibytes(filledBytes()) + " GiB", figure, measured, reference);
    }
}
