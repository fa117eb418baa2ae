package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The row backup: three members take puts at a fixed rate, without {@code akkadctl backup run} and then with it.
 *
 * <p>The backup competes for processors, so the members form larger batches and get cheaper. Comparing their time
 * directly would hide the cost. The backup talks only to the leader, and the two followers are the control.
 */
final class BackupRow {
    private static final int MEMBERS = 3;
    /** With this many keys, snapshots have their largest share of the cost. */
    private static final int KEYS = 50_000;

    private static final double RATE = 2_000;
    private static final double SECONDS = 20;
    /** By how much {@code --until-snapshot} prolongs a round at a time. */
    private static final double PROLONGED_SECONDS = 10;

    private static final int ROUNDS = 3;
    private static final long SAMPLE_MILLIS = 1_000;
    private static final String COMPLETE_UNTIL = "akkad_backup_last_success_timestamp_seconds";

    private final RowRun rowRun;
    private final FeatureOptions options;
    private final Cluster cluster;
    private final Target leader;
    private final StorageLoad load;
    private long compacted;
    /** The revision of the next compaction, and the cluster's age at which it is due. */
    private long nextCompaction;

    private double compactionAge;
    private double lagSecondsMax;

    /** @param weight the processor time of all members, as a multiple of the followers' */
    private record Window(double putsPerSecond, double millisPerSecond, double weight) {}

    private BackupRow(RowRun rowRun, Cluster cluster) throws IOException, InterruptedException {
        this.rowRun = rowRun;
        this.options = rowRun.options();
        this.cluster = cluster;
        this.leader = Members.leader(cluster.endpoints());
        this.load = rowRun.load(cluster, options.storage().smallValue());
    }

    static void measure(RowRun rowRun, Product server) throws IOException, InterruptedException {
        new BackupRow(rowRun, rowRun.start(server, MEMBERS)).measure();
    }

    private void measure() throws IOException, InterruptedException {
        load.fill(0, options.keys(KEYS));
        if (options.storage().warmupSeconds() > 0) {
            // With the backup, because the code that serves it must be compiled too.
            withBackup(options.storage().warmupSeconds(), null);
        }
        String what = options.storage().smallValue() + " bytes, " + Figure.text(options.rate(RATE)) + " puts/s";
        for (int round = 0; round < options.rounds(ROUNDS); round++) {
            Window without = puts(options.seconds(SECONDS), () -> {}, () -> false);
            rowRun.add(cluster.product(), MEMBERS, what, withBackup(options.seconds(SECONDS), without));
        }
    }

    /** Makes a new backup beside the load, restores it, and removes it. A warm-up has nothing to compare with. */
    private List<Figure> withBackup(double seconds, @Nullable Window without) throws IOException, InterruptedException {
        compactTo(Members.revision(leader));
        Path target = rowRun.file("backup");
        String metrics = "http://" + Cluster.HOST + ":" + FreePorts.find(1).get(0);
        Tool backup = rowRun.akkadctl(
                "--endpoints=" + leader, "backup", "run", target.toString(), "--listen-metrics-url=" + metrics);
        backup.awaitOutput("verified");
        awaitStored(backup, metrics);

        long snapshotsBefore = snapshots(backup);
        lagSecondsMax = 0;
        ProcessorProbe own = new ProcessorProbe(List.of(backup.pid()));
        own.windowBegins();
        boolean awaitsSnapshot = without != null && options.untilSnapshot();
        Window with = puts(
                seconds,
                () -> sampleLag(backup, metrics),
                () -> awaitsSnapshot && snapshots(backup) == snapshotsBefore);
        own.windowEnds();
        long snapshots = snapshots(backup) - snapshotsBefore;

        awaitCompactionStored(backup, metrics);
        backup.kill();
        Path file = rowRun.file("restored.db");
        rowRun.tool(rowRun.program("akkadutl"), "", List.of("backup", "restore", target.toString(), file.toString()))
                .finish();
        rowRun.checkRestored(file, Members.hash(leader, RowRun.SECONDS_MAX));
        Cleanup.delete(target);
        Cleanup.delete(file);
        return without == null
                ? List.of()
                : List.of(
                        new Figure("puts a second", with.putsPerSecond()),
                        new Figure("processor time of the members without the backup, ms/s", without.millisPerSecond()),
                        new Figure("processor time of the members with the backup, ms/s", with.millisPerSecond()),
                        new Figure(
                                "the same, against the followers', % of that without",
                                100 * with.weight() / without.weight()),
                        new Figure("processor time of the backup, ms/s", own.millisPerSecond()),
                        new Figure("most that the backup is behind, s", lagSecondsMax),
                        new Figure("snapshots", (double) snapshots));
    }

    /** @param goesOn whether to prolong the window */
    private Window puts(double seconds, StorageOutput.Step eachSecond, Tool.Condition goesOn)
            throws IOException, InterruptedException {
        ProcessorProbe members = new ProcessorProbe(cluster.pids());
        nextCompaction = 0;
        compactionAge = cluster.ageSeconds() + options.storage().compactSeconds();
        members.windowBegins();
        Report first = put(seconds, eachSecond);
        long count = first.count();
        double total = first.seconds();
        while (goesOn.holds()) {
            if (total > seconds + RowRun.SECONDS_MAX) {
                throw new BenchException("no snapshot within " + Figure.text(total) + " s: raise --rate");
            }
            Report more = put(Math.min(seconds, PROLONGED_SECONDS), eachSecond);
            count += more.count();
            total += more.seconds();
        }
        members.windowEnds();
        if (!Members.leader(cluster.endpoints()).equals(leader)) {
            throw new BenchException("the leader has changed, so the followers are no control");
        }
        double followers = members.sum() - members.seconds(cluster.endpoints().indexOf(leader));
        return new Window(count / total, members.millisPerSecond(), members.sum() / followers);
    }

    private Report put(double seconds, StorageOutput.Step eachSecond) throws IOException, InterruptedException {
        StorageLoad.Run run = load.of("put", options.keys(KEYS)).with("rate", options.rate(RATE));
        try (BackgroundLoad puts = new BackgroundLoad(run, seconds)) {
            do {
                eachSecond.run();
                compactIfDue();
            } while (!puts.endsWithin(SAMPLE_MILLIS));
            return puts.report();
        }
    }

    /**
     * Keeps the store's size. The Go load would compact up to its latest put, which the backup has not read yet; this
     * stays one period behind.
     */
    private void compactIfDue() throws IOException, InterruptedException {
        double period = options.storage().compactSeconds();
        if (period > 0 && cluster.ageSeconds() >= compactionAge) {
            compactionAge += period;
            compactTo(nextCompaction);
            nextCompaction = Members.revision(leader);
        }
    }

    private void compactTo(long revision) throws IOException, InterruptedException {
        if (revision > compacted) {
            Members.compact(leader, revision, RowRun.SECONDS_MAX);
            compacted = revision;
        }
    }

    private void sampleLag(Tool backup, String metrics) throws IOException {
        backup.checkRunning("the backup is incomplete");
        double complete = MetricsPage.value(metrics, COMPLETE_UNTIL);
        lagSecondsMax = Math.max(lagSecondsMax, System.currentTimeMillis() / 1e3 - complete);
    }

    /** A backup asks for the compact revision once a second, and records it with the changes that follow. */
    private void awaitCompactionStored(Tool backup, String metrics) throws IOException, InterruptedException {
        double now = System.currentTimeMillis() / 1e3;
        backup.await("asking the cluster again", () -> MetricsPage.value(metrics, COMPLETE_UNTIL) > now);
        load.fill(0, 1);
        awaitStored(backup, metrics);
    }

    private void awaitStored(Tool backup, String metrics) throws IOException, InterruptedException {
        long revision = Members.revision(leader);
        backup.await(
                "storing revision " + revision,
                () -> (long) MetricsPage.value(metrics, "akkad_backup_revision") >= revision);
    }

    private static long snapshots(Tool backup) throws IOException {
        return backup.output()
                .lines()
                .filter(line -> line.contains("stored a snapshot"))
                .count();
    }
}
