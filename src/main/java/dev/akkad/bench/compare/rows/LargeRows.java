package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.probe.DiskProbe;
import dev.akkad.bench.compare.probe.Starts;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Line;
import dev.akkad.bench.compare.report.Output;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.List;

/**
 * The large rows: one member of akkad, filled once for all of them, in eighths. Only keys of the first eighth are
 * overwritten.
 */
public final class LargeRows {
    public static final List<String> ROWS = List.of("large-catch-up", "large-speed", "large-defrag", "large-start");

    private static final String HEAP = "-Xmx2g";
    private static final int EIGHTHS = 8;
    private static final int CATCH_UP_EIGHTHS = 3;
    /** Calls a second beside a compaction or a defragmentation. */
    private static final int MIXED_RATE = 1_000;
    /** The time that a load gets before its window, as a share of it. */
    private static final double LEAD_SHARE = 0.25;

    private static final double CATCH_UP_BYTES_PER_SECOND_MIN = 20e6;
    private static final double START_SECONDS_MAX = 120;
    private static final double NONE = Double.NaN;

    private final Options options;
    private final Cluster cluster;
    private final GoClients load;
    private final Trial trial;
    private final Output output;
    private final int keys;
    /** The working set, which fits the page cache. */
    private final int hotKeys;

    private int filledEighths;

    /** The loads on the empty store. */
    private record Speeds(Report puts, Report gets) {}

    private LargeRows(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.output = trial.output();
        this.cluster = cluster;
        this.load = trial.load(cluster, options.largeValue());
        this.keys = (int) (storedBytes(options) / options.largeValue());
        this.hotKeys = Math.min(options.space().keys(), keysOf(1));
    }

    /** About the most disk space that the rows take: the store, and a learner's or the overwritten values. */
    public static long bytesNeeded(Options options) {
        long eighth = storedBytes(options) / EIGHTHS;
        return Disk.LOAD_BYTES + eighth * (onlyCatchesUp(options) ? 2 * CATCH_UP_EIGHTHS + 1 : EIGHTHS + 1);
    }

    private static boolean onlyCatchesUp(Options options) {
        return ROWS.stream().filter(options::wants).allMatch("large-catch-up"::equals);
    }

    private static long storedBytes(Options options) {
        return (long) (options.number("large-gib") * Disk.GIB);
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        Product akkad = trial.locations().akkad().withQuota(2 * bytesNeeded(trial.options()));
        new LargeRows(trial, trial.start(akkad.withJavaOptions(HEAP), 1)).measure();
    }

    private void measure() throws IOException, InterruptedException {
        Speeds empty = options.wants("large-speed") ? speedsWhenEmpty() : null;
        fillTo(1);
        if (empty != null) {
            // The fill has overwritten all that those loads put.
            reclaim();
        }
        fillTo(CATCH_UP_EIGHTHS);
        row("large-catch-up", this::catchUp);
        if (onlyCatchesUp(options)) {
            return;
        }
        fillTo(EIGHTHS);
        if (empty != null) {
            row("large-speed", () -> speed(empty));
        }
        row("large-defrag", () -> defragment(empty != null));
        row("large-start", this::start);
    }

    private void row(String row, Trial.Step step) throws IOException, InterruptedException {
        if (options.wants(row)) {
            trial.attempt(row, step);
            output.flush();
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
        if (options.number("warmup-seconds") > 0) {
            load.of("mixed", hotKeys)
                    .compactEvery(options.compactSeconds())
                    .run(2 * options.number("warmup-seconds"), Probe.NONE);
            reclaim();
        }
        Report gets = gets(load.of("range", hotKeys), Probe.NONE);
        Report puts = overwrite();
        output.progress("empty store: " + Figure.text(puts.perSecond()) + " puts and " + Figure.text(gets.perSecond())
                + " gets a second");
        return new Speeds(puts, gets);
    }

    private Report gets(GoClients.Run run, Probe probe) throws IOException, InterruptedException {
        return run.warmUp(options.number("short-seconds") * LEAD_SHARE)
                .run(options.number("short-seconds"), probe)
                .report();
    }

    /** Puts random keys of the first eighth, at most half as many as it has. */
    private Report overwrite() throws IOException, InterruptedException {
        return load.of("put", keysOf(1))
                .with("total", keysOf(1) / 2)
                .run(options.number("short-seconds"), Probe.NONE)
                .report();
    }

    private void speed(Speeds empty) throws IOException, InterruptedException {
        String row = "large-speed";
        Report hot = gets(load.of("range", hotKeys).with("key-stride", keys / hotKeys), Probe.NONE);
        line(
                row,
                Figure.throughput("gets a second of " + hotKeys + " cached keys; empty store", hot.perSecond()),
                empty.gets().perSecond());
        DiskProbe disk = new DiskProbe(cluster);
        Report all = gets(load.of("range", keys), disk);
        line(
                row,
                Figure.throughput("gets a second of all keys; empty store", all.perSecond()),
                empty.gets().perSecond());
        line(
                row,
                Figure.cost(
                        "bytes read from disk for a byte of these",
                        disk.readBytes() / all.count() / options.largeValue()),
                NONE);
        Report puts = overwrite();
        line(
                row,
                Figure.throughput("puts a second; empty store", puts.perSecond()),
                empty.puts().perSecond());
        line(
                row,
                Figure.cost("slowest put, ms; empty store", puts.latency().max()),
                empty.puts().latency().max());
    }

    private GoClients.Run mixed() {
        return load.of("mixed", hotKeys).with("rate", MIXED_RATE);
    }

    private void defragment(boolean overwritten) throws IOException, InterruptedException {
        String row = "large-defrag";
        if (!overwritten) {
            overwrite();
        }
        // Brings the working set into the page cache, which would otherwise favour the later windows.
        load.fill(0, hotKeys);
        double lead = options.number("short-seconds") * LEAD_SHARE / 2;
        Report.Latency without = mixed().warmUp(lead)
                .run(options.number("short-seconds"), Probe.NONE)
                .report()
                .latency();
        double before = storeMebibytes();
        for (String maintenance : List.of("compaction", "defragmentation")) {
            Report report = mixed().warmUp(lead).during(maintenance);
            line(row, Figure.cost(maintenance + ", s", report.seconds()), NONE);
            line(
                    row,
                    Figure.cost(
                            "median during " + maintenance + ", ms; without",
                            report.latency().p50()),
                    without.p50());
            line(
                    row,
                    Figure.cost(
                            "99th percentile during " + maintenance + ", ms; without",
                            report.latency().p99()),
                    without.p99());
            line(
                    row,
                    Figure.cost(
                            "slowest call during " + maintenance + ", ms; without",
                            report.latency().max()),
                    without.max());
        }
        line(row, Figure.cost("store afterwards, MiB; before", storeMebibytes()), before);
    }

    private double storeMebibytes() throws IOException, InterruptedException {
        return Members.status(cluster.endpoints().get(0)).getDbSize() / (double) (1 << 20);
    }

    private void catchUp() throws IOException, InterruptedException {
        String row = "large-catch-up";
        long bytes = filledBytes();
        // As many bytes as the learner writes, and first: a short run just after a deletion can be three times as fast.
        double disk = Disk.syncedWriteSpeed(cluster.directory(), bytes);
        double seconds = cluster.catchUpLearner(START_SECONDS_MAX + bytes / CATCH_UP_BYTES_PER_SECOND_MIN);
        line(row, Figure.cost("a second member's start to caught up, s", seconds), NONE);
        line(row, Figure.throughput("MB/s; synced sequential writes", bytes / seconds / 1e6), disk / 1e6);
    }

    private void start() throws IOException, InterruptedException {
        String row = "large-start";
        line(row, Figure.cost("most memory until the stop, MiB", cluster.mean(ProcessFigures::peakMebibytes)), NONE);
        line(row, Figure.cost("store, MiB; its values", storeMebibytes()), filledBytes() / (double) (1 << 20));
        // Once: a second start would find in the page cache all that it reads.
        for (Figure figure : Starts.measure(cluster, 1).figures()) {
            line(row, figure, NONE);
        }
    }

    private void line(String row, Figure measured, double reference) {
        String title = "`" + row + "`, " + Disk.gibibytes(filledBytes()) + " GiB";
        Line.Columns columns = Line.Columns.REFERENCE;
        output.table().add(title, columns.first(), List.of(measured));
        output.table().add(title, columns.second(), List.of(Figure.neutral(measured.name(), reference)));
    }
}
