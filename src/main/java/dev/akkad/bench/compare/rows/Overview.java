package dev.akkad.bench.compare.rows;

import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The schedule of the overview. Only one cluster has load at a time.
 *
 * <p>Starts and warm loads have the machine to themselves. The idle rows share one cluster of each server, which is
 * never loaded; steady and apiserver share another. While these age, the rounds that need a young cluster run.
 */
public final class Overview {
    public static final List<String> ROWS = List.of(
            "idle", "idle-old", "steady", "apiserver", "young", "warm", "warm-single", "lists", "start", "start-tls");

    private static final int MEMBERS = 3;

    /** About what it takes to start and remove a cluster, or to give it its first puts. */
    private static final double START_SECONDS = 5;

    private final Trial trial;
    private final Options options;
    private final OverviewRows rows;
    private final int servers;
    private final ArrayDeque<YoungRound> youngRounds = new ArrayDeque<>();

    /** A round on new clusters, and about the seconds that it takes. */
    private record YoungRound(Trial.Step step, double seconds) {}

    private Overview(Trial trial) throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.rows = new OverviewRows(options, trial.generator(), trial.output());
        this.servers = trial.locations().servers().size();
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        ROWS.forEach(row -> trial.output().table().reserve("`" + row + "`"));
        new Overview(trial).measure();
    }

    private void measure() throws IOException, InterruptedException {
        plan("start", false, rows::start, 0);
        plan("start-tls", true, rows::start, 0);
        runYoungRounds();
        plan("young", false, rows::young, options.number("young-age") + options.number("young-seconds"));
        plan("lists", true, rows::lists, START_SECONDS + options.number("young-seconds"));
        quiet(options.number("age"), options.number("old-age"));
        runYoungRounds();
        warm("warm", MEMBERS);
        warm("warm-single", 1);
    }

    private void quiet(double age, double oldAge) throws IOException, InterruptedException {
        List<Cluster> resting = startEach(MEMBERS, "idle", "idle-old");
        // The next clusters start just before the idle windows, so that they come of age as those end.
        useWait("idle", resting, age - START_SECONDS * servers);
        List<Cluster> working = startEach(MEMBERS, "steady", "apiserver");
        if (options.wants("steady")) {
            new Rounds(trial, "steady", "", rows::firstPuts).onceOn("first puts", working);
        }
        rounds("idle", resting, cluster -> rows.idle(cluster, age));
        if (!options.wants("idle-old")) {
            discard(resting);
        }
        useWait("steady", working, age);
        rounds("steady", working, rows::steady);
        rounds("apiserver", working, rows::apiServer);
        discard(working);
        useWait("idle-old", resting, oldAge);
        rounds("idle-old", resting, cluster -> rows.idle(cluster, oldAge));
        discard(resting);
    }

    private void warm(String row, int members) throws IOException, InterruptedException {
        List<Cluster> clusters = startEach(members, row);
        new Rounds(trial, row, "", rows::warmUp).onceOn("warm-up", clusters);
        rounds(row, clusters, rows::warm);
        discard(clusters);
    }

    private void plan(String row, boolean tls, Rounds.Measure measure, double seconds) {
        Rounds rounds = new Rounds(trial, row, "", measure);
        Trial.Starter starter = (server, own) -> Cluster.start(server, MEMBERS, own, tls);
        for (int number = 1; options.wants(row) && number <= options.count("rounds"); number++) {
            String step = "round " + number;
            youngRounds.add(new YoungRound(() -> rounds.onceOnNewClusters(step, starter), seconds * servers));
        }
    }

    /** Runs the young rounds that fit before the clusters of a row reach an age. */
    private void useWait(String row, List<Cluster> ageing, double age) throws IOException, InterruptedException {
        if (!options.wants(row) || ageing.isEmpty()) {
            return;
        }
        while (!youngRounds.isEmpty()
                && ageing.get(0).ageSeconds() + youngRounds.element().seconds() <= age) {
            youngRounds.remove().step().run();
        }
    }

    private void runYoungRounds() throws IOException, InterruptedException {
        while (!youngRounds.isEmpty()) {
            youngRounds.remove().step().run();
        }
    }

    /** One cluster of each server, if any of these rows is wanted. */
    private List<Cluster> startEach(int members, String... users) throws IOException, InterruptedException {
        for (String row : users) {
            if (options.wants(row)) {
                return Rounds.startEach(trial, row, (server, own) -> Cluster.start(server, members, own));
            }
        }
        return List.of();
    }

    private void rounds(String row, List<Cluster> clusters, Rounds.Measure measure)
            throws IOException, InterruptedException {
        if (options.wants(row)) {
            new Rounds(trial, row, "", measure).on(clusters);
        }
    }

    private static void discard(List<Cluster> clusters) throws IOException, InterruptedException {
        for (Cluster cluster : clusters) {
            cluster.discard();
        }
    }
}
