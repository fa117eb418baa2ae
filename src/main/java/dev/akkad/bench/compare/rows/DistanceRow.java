package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.probe.Scrape;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.DelayProxy;
import dev.akkad.bench.compare.process.FreePorts;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The row distance: three members behind a {@link DelayProxy}, and the latency at the leader and at a follower. */
public final class DistanceRow {
    /** The longer comes first, because akkad notices a shorter round trip at once, and a longer one only after 30 s. */
    private static final List<Duration> ROUND_TRIPS = List.of(Duration.ofMillis(20), Duration.ofMillis(2));

    /** This is how long akkad distrusts a follower that has stalled, as a new one may. */
    private static final double WARM_UP_SECONDS = 60;

    private static final int MORE_WARM_UP_STEPS = 12;
    private static final double WARM_UP_RATE_FACTOR = 5;
    private static final int MEMBERS = 3;
    private static final List<String> ROLES = List.of("the leader", "a follower");
    private static final List<String> CALLS = List.of("put", "get", "lock", "keep-alive", "event");

    private final Trial trial;
    private final Options options;
    private final Pki pki;
    private final DelayProxy proxy;
    private final Cluster cluster;
    private final List<Integer> members;
    private final List<Figure> figures = new ArrayList<>();

    private DistanceRow(Trial trial, Pki pki, DelayProxy proxy, Cluster cluster)
            throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.pki = pki;
        this.proxy = proxy;
        this.cluster = cluster;
        this.members = cluster.leaderFirst();
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        Pki pki = Pki.make(trial.locations().kubernetes(), trial.file("pki"));
        try (DelayProxy proxy = new DelayProxy(ROUND_TRIPS.getFirst())) {
            Rounds rounds =
                    new Rounds(trial, "distance", "", cluster -> new DistanceRow(trial, pki, proxy, cluster).measure());
            for (int round = 1; round <= trial.options().count("rounds", 1); round++) {
                rounds.onceOnNewClusters("round " + round, (server, own) -> {
                    proxy.setRoundTrip(ROUND_TRIPS.getFirst());
                    return Cluster.startBehind(proxy, server, MEMBERS, own);
                });
            }
        }
    }

    private List<Figure> measure() throws IOException, InterruptedException {
        double warmUp = Math.max(0.1, options.number("warmup-seconds", WARM_UP_SECONDS));
        calls(WARM_UP_RATE_FACTOR * rate()).runWithoutErrors(warmUp, Probe.NONE);
        // A follower that has stalled during the warm-up is distrusted for up to as long again.
        for (int step = 0; step < MORE_WARM_UP_STEPS && cluster.product().isAkkad() && followersCommit() == 0; step++) {
            calls(rate()).runWithoutErrors(warmUp / MORE_WARM_UP_STEPS, Probe.NONE);
        }
        for (Duration roundTrip : ROUND_TRIPS) {
            proxy.setRoundTrip(roundTrip);
            String title = roundTrip.toMillis() + " ms";
            figures.add(Figure.neutral(
                    title + ": measured round trip, ms",
                    proxy.measureRoundTrip().toNanos() / 1e6));
            measureCalls(title + ", alone", 0);
            measureCalls(title + ", " + Figure.text(rate()) + " calls/s", rate());
            measureApiServer(title + ", kube-apiserver");
        }
        if (!cluster.leaderFirst().equals(members)) {
            throw new BenchException("the leader has changed, so the members' roles are wrong");
        }
        return figures;
    }

    /** @param rate is 0 for one call at a time */
    private GoClients.Run calls(double rate) throws IOException, InterruptedException {
        return trial.load(cluster, options.count("value-size"))
                .of("distance")
                .at(members.subList(0, ROLES.size()))
                .with("rate", rate);
    }

    private void measureCalls(String title, double rate) throws IOException, InterruptedException {
        GoLoad.Outcome outcome = calls(rate).runWithoutErrors(seconds(), Probe.NONE);
        for (String call : CALLS) {
            for (int i = 0; i < ROLES.size(); i++) {
                addLatency(title + ": " + call + " at " + ROLES.get(i), outcome, call + i);
            }
        }
        addWhetherFollowersCommit(title);
    }

    private void measureApiServer(String title) throws IOException, InterruptedException {
        int port = FreePorts.find(1).getFirst();
        try (ControlPlane plane = new ControlPlane(trial.locations().kubernetes(), pki, cluster.directory(), port)) {
            plane.startApiServer(List.of(cluster.clientUrls().get(members.get(1))));
            List<String> command = List.of(
                    trial.locations().goProgram().toString(),
                    "--workload=config-maps",
                    "--endpoints=" + plane.api().server(),
                    "--cacert=" + pki.authority(),
                    "--token-file=" + pki.tokenFile(),
                    // So many connections stay open, and few calls have to wait for a handshake.
                    "--clients=100",
                    "--rate=" + rate(),
                    "--warmup=" + GoLoad.duration(seconds() / 2),
                    "--duration=" + GoLoad.duration(seconds()));
            GoLoad.Outcome outcome = GoLoad.run(command, 2 * seconds(), Probe.NONE);
            addLatency(title + ": create at a follower", outcome, "create");
            addLatency(title + ": get at a follower", outcome, "get");
            addWhetherFollowersCommit(title);
        }
    }

    private void addLatency(String name, GoLoad.Outcome outcome, String kind) throws BenchException {
        figures.add(Figure.cost(name + ", median, ms", outcome.figure(kind + "_p50")));
        figures.add(Figure.cost(name + ", 99th percentile, ms", outcome.figure(kind + "_p99")));
    }

    /** This explains a write at a follower that has taken two round trips. */
    private void addWhetherFollowersCommit(String title) throws IOException {
        if (cluster.product().isAkkad()) {
            figures.add(Figure.neutral(title + ": akkad_followers_commit at the end", followersCommit()));
        }
    }

    private double followersCommit() throws IOException {
        return Scrape.value(cluster.clientUrls().get(members.getFirst()), "akkad_followers_commit");
    }

    private double seconds() {
        return options.number("seconds");
    }

    private double rate() {
        return options.number("rate", 200);
    }
}
