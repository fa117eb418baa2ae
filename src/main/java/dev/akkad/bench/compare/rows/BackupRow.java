package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.BackgroundLoad;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.probe.Scrape;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.FreePorts;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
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
public final class BackupRow {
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

    private final Trial trial;
    private final Options options;
    private final Cluster cluster;
    private final Target leader;
    private final GoClients load;
    private long compacted;
    /** The revision of the next compaction, and the cluster's age at which it is due. */
    private long nextCompaction;

    private double compactionAge;
    private double lagSecondsMax;

    /** @param weight the processor time of all members, as a multiple of the followers' */
    private record Window(double putsPerSecond, double millisPerSecond, double weight) {}

    private BackupRow(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.cluster = cluster;
        this.leader = Members.leader(cluster.endpoints());
        this.load = trial.load(cluster, options.smallValue());
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        trial.forEachServer("backup", BackupRow::measureServer);
    }

    private static void measureServer(Trial trial, Product server) throws IOException, InterruptedException {
        new BackupRow(trial, trial.startWithLargeQuota(server, MEMBERS)).measure();
    }

    private void measure() throws IOException, InterruptedException {
        load.fill(0, options.count("keys", KEYS));
        if (options.number("warmup-seconds") > 0) {
            // With the backup, because the code that serves it must be compiled too.
            withBackup(options.number("warmup-seconds"), null);
        }
        String what = options.smallValue() + " bytes, " + Figure.text(options.number("rate", RATE)) + " puts/s";
        for (int round = 0; round < options.count("rounds", ROUNDS); round++) {
            Window without = puts(options.number("seconds", SECONDS), () -> {}, () -> false);
            trial.add(
                    "backup",
                    cluster.product(),
                    MEMBERS,
                    what,
                    withBackup(options.number("seconds", SECONDS), without));
        }
    }

    /** Makes a new backup beside the load, restores it, and removes it. A warm-up has nothing to compare with. */
    private List<Figure> withBackup(double seconds, @Nullable Window without) throws IOException, InterruptedException {
        compactTo(Members.revision(leader));
        Path target = trial.file("backup");
        String metrics = "http://" + Cluster.HOST + ":" + FreePorts.find(1).get(0);
        Tool backup = trial.akkadctl(
                "--endpoints=" + leader, "backup", "run", target.toString(), "--listen-metrics-url=" + metrics);
        backup.awaitOutput("verified");
        awaitStored(backup, metrics);

        long snapshotsBefore = snapshots(backup);
        lagSecondsMax = 0;
        ProcessorProbe own = new ProcessorProbe(List.of(backup.pid()));
        own.windowBegins();
        boolean awaitsSnapshot = without != null && options.flags().isSet("until-snapshot");
        Window with = puts(
                seconds,
                () -> sampleLag(backup, metrics),
                () -> awaitsSnapshot && snapshots(backup) == snapshotsBefore);
        own.windowEnds();
        long snapshots = snapshots(backup) - snapshotsBefore;

        awaitCompactionStored(backup, metrics);
        backup.kill();
        Path file = trial.file("restored.db");
        trial.tool(trial.program("akkadutl"), "", List.of("backup", "restore", target.toString(), file.toString()))
                .finish();
        RestoreRow.checkRestored(trial, file, Members.hash(leader, Tool.SECONDS_MAX));
        Cleanup.delete(target);
        Cleanup.delete(file);
        return without == null
                ? List.of()
                : List.of(
                        Figure.throughput("puts a second", with.putsPerSecond()),
                        Figure.cost(
                                "processor time of the members without the backup, ms/s", without.millisPerSecond()),
                        Figure.cost("processor time of the members with the backup, ms/s", with.millisPerSecond()),
                        Figure.cost(
                                "the same, against the followers', % of that without",
                                100 * with.weight() / without.weight()),
                        Figure.cost("processor time of the backup, ms/s", own.millisPerSecond()),
                        Figure.cost("most that the backup is behind, s", lagSecondsMax),
                        Figure.neutral("snapshots", (double) snapshots));
    }

    /** @param goesOn whether to prolong the window */
    private Window puts(double seconds, Trial.Step eachSecond, Tool.Condition goesOn)
            throws IOException, InterruptedException {
        ProcessorProbe members = new ProcessorProbe(cluster.pids());
        nextCompaction = 0;
        compactionAge = cluster.ageSeconds() + options.compactSeconds();
        members.windowBegins();
        Report first = put(seconds, eachSecond);
        long count = first.count();
        double total = first.seconds();
        while (goesOn.holds()) {
            if (total > seconds + Tool.SECONDS_MAX) {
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

    private Report put(double seconds, Trial.Step eachSecond) throws IOException, InterruptedException {
        GoClients.Run run = load.of("put", options.count("keys", KEYS)).with("rate", options.number("rate", RATE));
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
        double period = options.compactSeconds();
        if (period > 0 && cluster.ageSeconds() >= compactionAge) {
            compactionAge += period;
            compactTo(nextCompaction);
            nextCompaction = Members.revision(leader);
        }
    }

    private void compactTo(long revision) throws IOException, InterruptedException {
        if (revision > compacted) {
            Members.compact(leader, revision, Tool.SECONDS_MAX);
            compacted = revision;
        }
    }

    private void sampleLag(Tool backup, String metrics) throws IOException {
        backup.checkRunning("the backup is incomplete");
        double complete = Scrape.value(metrics, COMPLETE_UNTIL);
        lagSecondsMax = Math.max(lagSecondsMax, System.currentTimeMillis() / 1e3 - complete);
    }

    /** A backup asks for the compact revision once a second, and records it with the changes that follow. */
    private void awaitCompactionStored(Tool backup, String metrics) throws IOException, InterruptedException {
        double now = System.currentTimeMillis() / 1e3;
        backup.await("asking the cluster again", () -> Scrape.value(metrics, COMPLETE_UNTIL) > now);
        load.fill(0, 1);
        awaitStored(backup, metrics);
    }

    private void awaitStored(Tool backup, String metrics) throws IOException, InterruptedException {
        long revision = Members.revision(leader);
        backup.await(
                "storing revision " + revision,
                () -> (long) Scrape.value(metrics, "akkad_backup_revision") >= revision);
    }

    private static long snapshots(Tool backup) throws IOException {
        return backup.output()
                .lines()
                .filter(line -> line.contains("stored a snapshot"))
                .count();
    }
}
