package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.List;

/**
 * The row features, which times the features of one member through gRPC, the gateway and the command line. The Go load
 * has the list of features, and a run through all of them is a tour.
 */
public final class FeaturesRow {
    private static final String ROW = "features";
    private static final int KEYS = 50_000;
    private static final int ROUNDS = 3;
    private static final int CALLS_IN_FLIGHT = 32;
    private static final double WARM_UP_SECONDS = 120;

    private FeaturesRow() {}

    public static void run(Trial trial) throws IOException, InterruptedException {
        for (Product server : trial.locations().servers()) {
            if (server.isAkkad()) {
                // The first command would otherwise make the tools' archive in the background, during a measurement.
                trial.tool(server.program(), "", List.of("--make-tools-archive"))
                        .finish();
            }
        }
        List<Cluster> clusters = Rounds.startEach(trial, ROW, (server, own) -> Cluster.start(server, 1, own));
        new Rounds(trial, ROW, "young, ", cluster -> tour(trial, cluster)).onceOn("first round", clusters);
        for (Cluster cluster : clusters) {
            trial.attempt(ROW + ", warm-up, " + cluster.product().name(), () -> warmUp(trial, cluster));
        }
        Rounds warm = new Rounds(trial, ROW, "warm, ", cluster -> tour(trial, cluster));
        for (int round = 1; round <= trial.options().count("rounds", ROUNDS); round++) {
            warm.onceOn("round " + round, clusters);
        }
    }

    /** Only Java needs it, and not for the tools, which start anew for each command. */
    private static void warmUp(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        long end = System.nanoTime() + (long) (1e9 * trial.options().number("warmup-seconds", WARM_UP_SECONDS));
        while (cluster.product().isAkkad() && System.nanoTime() - end < 0) {
            var unused = tour(trial, cluster, "^(gRPC|gateway):");
        }
    }

    private static List<Figure> tour(Trial trial, Cluster cluster) throws IOException, InterruptedException {
        return tour(trial, cluster, "");
    }

    /** @param only is a regular expression that selects features by their names */
    private static List<Figure> tour(Trial trial, Cluster cluster, String only)
            throws IOException, InterruptedException {
        Product server = cluster.product();
        return trial.load(cluster, trial.options().count("value-size"))
                .of(ROW, trial.options().count("keys", KEYS))
                .with("only", only)
                .with("clients", CALLS_IN_FLIGHT)
                .with("connections", 1)
                .with("pid", cluster.pids().getFirst())
                .with("ctl", Tool.beside(server, server.name() + "ctl"))
                .with("utl", Tool.beside(server, server.name() + "utl"))
                .with("scratch", Cleanup.createDirectories(trial.file(server.name() + "-tools")))
                .runWithoutErrors(Tool.SECONDS_MAX, Probe.NONE)
                .figures()
                .propertyStream()
                .map(figure -> Figure.cost(figure.getKey(), figure.getValue().asDouble()))
                .toList();
    }
}
