package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Certificate;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.FreePorts;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Measures a cluster under a real control plane. The Go load, which needs no warm-up, calls the API server. */
public final class KubernetesRows {
    /** A fast machine writes more than the default between two compactions. */
    private static final long QUOTA_BYTES = 8 * Disk.GIB;

    private static final double CYCLE_SECONDS_MAX = 600;
    private static final double OLD_SECONDS = 20;

    /** Between two compactions. With the usual five minutes, a measured minute would hold the work of five, or none. */
    private static final int COMPACTION_SECONDS = 60;

    /** Shorter, because each round on an aged cluster first waits for two. */
    private static final int OLD_COMPACTION_SECONDS = 10;

    private final Programs programs;
    private final Path goProgram;
    private final Pki pki;
    private final Map<Cluster, ControlPlane> planes = new HashMap<>();
    private boolean clientIsWarm;

    private KubernetesRows(Trial trial) throws IOException, InterruptedException {
        this.programs = trial.locations().kubernetes();
        this.goProgram = trial.locations().goProgram();
        this.pki = Pki.make(programs, trial.file("pki"));
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        KubernetesRows rows = new KubernetesRows(trial);
        for (int members : trial.options().sizes(1)) {
            if (trial.options().wants("kubernetes")) {
                new Rounds(trial, "kubernetes", Cluster.title(members) + ": ", rows::firstMinute)
                        .onNewClusters((server, own) -> rows.startStore(server, members, own));
            }
            if (trial.options().wants("kubernetes-old")) {
                trial.nested("kubernetes-old", inner -> rows.oldRounds(inner, members));
            }
        }
    }

    /** All rounds share one cluster of each server, because it takes minutes to age. */
    private void oldRounds(Trial trial, int members) throws IOException, InterruptedException {
        double age = trial.options().number("old-age");
        double seconds = trial.options().number("seconds", OLD_SECONDS);
        String prefix = Cluster.title(members) + ", from " + Figure.text(age) + " s: ";
        List<Cluster> aged =
                Rounds.startEach(trial, "kubernetes-old", (server, own) -> age(startStore(server, members, own), age));
        new Rounds(trial, "kubernetes-old", prefix, cluster -> old(cluster, seconds)).on(aged);
    }

    private Cluster startStore(Product product, int members, Path directory) throws IOException, InterruptedException {
        Certificate certificate = new Certificate(pki.memberFlags(), pki.storeClient());
        if (!clientIsWarm) {
            // This JVM's first TLS call takes longer than etcd's start.
            Cluster.start(product, 1, directory, certificate).discard();
            clientIsWarm = true;
        }
        return Cluster.start(product.withQuota(QUOTA_BYTES), members, directory, certificate);
    }

    /** A start, one cycle of the load, and a start after SIGKILL. */
    private List<Figure> firstMinute(Cluster cluster) throws IOException, InterruptedException {
        try (ControlPlane plane = controlPlane(cluster)) {
            List<Figure> figures = new ArrayList<>(start(plane, cluster, COMPACTION_SECONDS, ""));
            GoLoad.Outcome outcome = load(plane, 0, Probe.NONE, "--total=1");
            double processor = cluster.mean(ProcessFigures::processorSeconds)
                    * cluster.pids().size();
            figures.addAll(loadFigures(outcome));
            figures.add(Figure.cost("processor time of the store for all this, s", processor));
            figures.add(Figure.cost(Figure.MEMORY, cluster.residentMebibytes()));
            plane.kill();
            cluster.killAndRestart();
            figures.addAll(start(plane, cluster, COMPACTION_SECONDS, " after `kill -9` of all"));
            return figures;
        }
    }

    /** Gives the cluster a control plane for the rest of its life, and loads it. Discards it if that fails. */
    private Cluster age(Cluster cluster, double seconds) throws IOException, InterruptedException {
        try {
            ControlPlane plane = controlPlane(cluster);
            cluster.onRemoval(plane::close);
            start(plane, cluster, OLD_COMPACTION_SECONDS, "");
            load(plane, seconds, Probe.NONE, seconds > 0 ? "--duration=" + GoLoad.duration(seconds) : "--total=1");
            planes.put(cluster, plane);
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.discard();
            throw e;
        }
    }

    /** Cycles of the load for at least {@code seconds}, on a cluster from {@link #age}. */
    private List<Figure> old(Cluster cluster, double seconds) throws IOException, InterruptedException {
        ControlPlane plane = Objects.requireNonNull(planes.get(cluster));
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        // A write is compacted up to two intervals later: then this store compacts steadily, and the other is idle.
        double warmup = 2 * OLD_COMPACTION_SECONDS;
        GoLoad.Outcome outcome = load(
                plane,
                warmup + seconds,
                probe,
                "--resume",
                "--warmup=" + GoLoad.duration(warmup),
                "--duration=" + GoLoad.duration(seconds));
        List<Figure> figures = new ArrayList<>(loadFigures(outcome));
        figures.add(Figure.cost(
                "processor time of the store for a cycle, s",
                probe.sum() / outcome.report().count()));
        figures.add(Figure.cost(Figure.MEMORY, cluster.residentMebibytes()));
        return figures;
    }

    private ControlPlane controlPlane(Cluster cluster) throws IOException {
        return new ControlPlane(
                programs, pki, cluster.directory(), FreePorts.find(1).get(0));
    }

    /** Each part starts when the one before is ready, so that no back-off is measured. Times include the store's. */
    private static List<Figure> start(ControlPlane plane, Cluster cluster, int compactionSeconds, String when)
            throws IOException, InterruptedException {
        plane.startApiServer(cluster.clientUrls(), "--etcd-compaction-interval=" + compactionSeconds + "s");
        double apiServer = cluster.ageSeconds();
        plane.startControllers();
        return List.of(
                Figure.cost("store ready" + when + ", s", cluster.readySeconds()),
                Figure.cost("API server ready" + when + ", s", apiServer),
                Figure.cost("control plane ready" + when + ", s", cluster.ageSeconds()));
    }

    private GoLoad.Outcome load(ControlPlane plane, double seconds, Probe probe, String... flags)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                goProgram.toString(),
                "--workload=kubernetes",
                "--endpoints=" + plane.api().server(),
                "--cacert=" + pki.authority(),
                "--token-file=" + pki.tokenFile(),
                "--clients=10",
                "--keys=500",
                "--value-size=100000",
                "--timeout=" + GoLoad.duration(CYCLE_SECONDS_MAX)));
        command.addAll(List.of(flags));
        GoLoad.Outcome outcome = GoLoad.run(command, seconds + 2 * CYCLE_SECONDS_MAX, probe);
        plane.checkRunning();
        return outcome;
    }

    private static List<Figure> loadFigures(GoLoad.Outcome outcome) throws IOException {
        return List.of(
                Figure.cost("1,000 pods of 20 deployments scheduled, s", outcome.figure("pods_seconds")),
                Figure.cost("500 secrets of 100 KB, ten at a time, s", outcome.figure("secrets_seconds")),
                Figure.cost("a list of 50 MB, s", outcome.figure("list_seconds")),
                Figure.cost("store latency at the API server, mean, ms", outcome.figure("store_mean_ms")),
                Figure.cost("store latency at the API server, median, ms", outcome.figure("store_p50_ms")),
                Figure.cost("store latency at the API server, 99th percentile, ms", outcome.figure("store_p99_ms")),
                Figure.cost("processor time of the load, s", outcome.report().generatorMicros() / 1e6));
    }
}
