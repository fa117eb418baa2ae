package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The row slow-disks: three members whose syncs are delayed, and the latency at each of them. */
public final class SlowDiskRow {
    private static final int VALUE_BYTES = 1_000;
    private static final int PAUSE_PERIOD_SECONDS = 5;
    private static final List<String> MEMBERS = List.of("the leader", "follower 1", "follower 2");

    private record Speed(int syncMillis, int pauseMillis) {
        static final Speed REAL = new Speed(0, 0);
        static final Speed USUAL = new Speed(2, 0);
        static final Speed REMOTE = new Speed(10, 0);
        static final Speed SLOW = new Speed(50, 0);
        static final Speed PAUSING = new Speed(2, 500);
    }

    private final Trial trial;
    private final Options options;
    private final Cluster cluster;
    private final GoClients load;
    private final List<Integer> members;
    private final List<Figure> figures = new ArrayList<>();

    private SlowDiskRow(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.cluster = cluster;
        this.load = trial.load(cluster, VALUE_BYTES);
        this.members = cluster.leaderFirst();
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        List<String> wrapper = List.of(trial.locations().goProgram().toString(), "slow-disk");
        new Rounds(trial, "slow-disks", "", cluster -> new SlowDiskRow(trial, cluster).measure())
                .onNewClusters((server, own) -> Cluster.start(server.under(wrapper), MEMBERS.size(), own));
    }

    /** Equal disks come first, because a member remembers that its disk was slow. */
    private List<Figure> measure() throws IOException, InterruptedException {
        double warmUp = Math.max(0.1, options.number("warmup-seconds", 60));
        load.of("members", options.count("keys"))
                .at(members)
                .with("rate", 3 * rate())
                .runWithoutErrors(warmUp, Probe.NONE);
        loneWriter("young");
        // What runs once for each batch is optimized only after about 50,000 batches.
        set(Speed.REAL, Speed.REAL, Speed.REAL);
        var unused = putAlone(2 * warmUp);
        loneWriter("warm");
        atEachMember("10 ms everywhere", Speed.REMOTE, Speed.REMOTE, Speed.REMOTE);
        atEachMember("follower 1 at 50 ms", Speed.USUAL, Speed.SLOW, Speed.USUAL);
        atEachMember("follower 2 pausing", Speed.USUAL, Speed.USUAL, Speed.PAUSING);
        atEachMember("the leader pausing", Speed.PAUSING, Speed.USUAL, Speed.USUAL);
        atEachMember("the leader at 50 ms", Speed.SLOW, Speed.USUAL, Speed.USUAL);
        if (!cluster.leaderFirst().equals(members)) {
            trial.output()
                    .progress(cluster.product().name() + " has changed its leader, so the members' roles are wrong");
        }
        return figures;
    }

    private void loneWriter(String age) throws IOException, InterruptedException {
        set(Speed.USUAL, Speed.USUAL, Speed.USUAL);
        figures.add(Figure.cost("2 ms everywhere, " + age + ": put of a lone writer, median, ms", putAlone(seconds())));
    }

    private double putAlone(double seconds) throws IOException, InterruptedException {
        return load.of("put", options.count("keys"))
                .with("clients", 1)
                .with("connections", 1)
                .runWithoutErrors(seconds, Probe.NONE)
                .report()
                .latency()
                .p50();
    }

    private double seconds() {
        return options.number("seconds", 2 * PAUSE_PERIOD_SECONDS);
    }

    private double rate() {
        return options.number("rate", 300);
    }

    private void atEachMember(String title, Speed... disks) throws IOException, InterruptedException {
        set(disks);
        double settling = Math.min(seconds(), List.of(disks).contains(Speed.PAUSING) ? PAUSE_PERIOD_SECONDS + 1 : 1);
        GoLoad.Outcome outcome = load.of("members", options.count("keys"))
                .at(members)
                .with("rate", rate())
                .warmUp(settling)
                .runWithoutErrors(seconds(), Probe.NONE);
        for (String call : List.of("put", "get", "event")) {
            for (int i = 0; i < MEMBERS.size(); i++) {
                String name = title + ": " + call + " at " + MEMBERS.get(i);
                figures.add(Figure.cost(name + ", median, ms", outcome.figure(call + i + "_p50")));
                figures.add(Figure.cost(name + ", 99th percentile, ms", outcome.figure(call + i + "_p99")));
            }
        }
    }

    private void set(Speed... disks) throws IOException {
        for (int i = 0; i < disks.length; i++) {
            Files.writeString(
                    cluster.directory().resolve("disk." + cluster.pids().get(members.get(i))),
                    disks[i].syncMillis() + " " + disks[i].pauseMillis() + " " + PAUSE_PERIOD_SECONDS * 1_000);
        }
    }
}
