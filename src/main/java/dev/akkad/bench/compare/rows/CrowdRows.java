package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.NamedClients;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The rows crowd, in which a member restarts under its clients, and sessions, which times what each of them begins
 * with.
 */
public final class CrowdRows {
    private static final int MEMBERS = 3;
    private static final int LEASES_PER_STREAM = 10;
    private static final int WARM_UP_ROUNDS = 3;
    private static final double SECONDS_MAX = 900;

    private CrowdRows() {}

    public static void crowd(Trial trial) throws IOException, InterruptedException {
        NamedClients root = new NamedClients(trial.file("tls"), List.of("root"));
        new Rounds(
                        trial,
                        "crowd",
                        trial.options().count("crowd") + " clients: ",
                        cluster -> crowd(trial, cluster, root))
                .onNewClusters((server, own) -> Cluster.start(server, MEMBERS, own, root.members()));
    }

    private static List<Figure> crowd(Trial trial, Cluster cluster, NamedClients root)
            throws IOException, InterruptedException {
        List<Integer> followers = cluster.leaderFirst().subList(1, MEMBERS);
        GoClients.Run run = trial.load(cluster, trial.options().count("value-size"))
                .of("crowd")
                .at(followers)
                .with("clients", trial.options().count("crowd"));
        root.flags("root").forEach(run::with);
        GoLoad.Outcome outcome = run.runWithoutErrors(SECONDS_MAX, new Restart(cluster, followers.get(0)));
        long restarted = cluster.pids().get(followers.get(0));
        return List.of(
                Figure.cost("until every watch has its event, s", outcome.figure("served_seconds")),
                Figure.cost("watches that ended", outcome.figure("ended_watches")),
                Figure.cost("leases that were lost", outcome.figure("lost_leases")),
                Figure.cost("another client's put, median, ms", outcome.figure("put_p50")),
                Figure.cost("another client's list, median, ms", outcome.figure("list_p50")),
                Figure.cost("another client's list, 99th percentile, ms", outcome.figure("list_p99")),
                Figure.cost(
                        "another client's calls that failed",
                        outcome.figure("put_failed") + outcome.figure("list_failed")),
                Figure.cost("processor time of the restarted member, s", ProcessFigures.processorSeconds(restarted)),
                Figure.cost("its peak memory, MiB", ProcessFigures.peakMebibytes(restarted)));
    }

    private record Restart(Cluster cluster, int member) implements Probe {
        @Override
        public void windowBegins() {
            try {
                cluster.killAndLaunch(member);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UncheckedIOException(new InterruptedIOException());
            }
        }

        @Override
        public void windowEnds() {}
    }

    public static void sessions(Trial trial) throws IOException, InterruptedException {
        List<Cluster> clusters =
                Rounds.startEach(trial, "sessions", (server, own) -> Cluster.start(server, MEMBERS, own));
        new Rounds(trial, "sessions", "new: ", cluster -> sessions(trial, cluster)).onceOn("first round", clusters);
        for (Cluster cluster : clusters) {
            for (int i = 0; i < WARM_UP_ROUNDS; i++) {
                var unused = streamsPerSecond(trial, cluster);
            }
        }
        new Rounds(trial, "sessions", "warm: ", cluster -> sessions(trial, cluster)).on(clusters);
    }

    private static List<Figure> sessions(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        return List.of(
                Figure.throughput("watch streams opened a second", streamsPerSecond(trial, cluster)),
                Figure.throughput("leases granted a second", perSecond(trial, cluster, "grant", LEASES_PER_STREAM)));
    }

    private static double streamsPerSecond(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        return perSecond(trial, cluster, "streams", 1);
    }

    private static double perSecond(Trial trial, Cluster cluster, String workload, long each)
            throws IOException, InterruptedException {
        return trial.load(cluster, 0)
                .of(workload)
                .with("total", each * trial.options().count("crowd"))
                .runWithoutErrors(SECONDS_MAX, Probe.NONE)
                .report()
                .perSecond();
    }
}
