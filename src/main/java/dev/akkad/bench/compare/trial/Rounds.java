package dev.akkad.bench.compare.trial;

import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Figure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Repeats a row's measurement. The servers take turns in each round, so that background noise affects both.
 *
 * @param prefix stands before the name of each figure
 */
public record Rounds(Trial trial, String row, String prefix, Measure measure) {
    public interface Measure {
        List<Figure> on(Cluster cluster) throws IOException, InterruptedException;
    }

    /** Starts one cluster of each server, and returns those that have started. */
    public static List<Cluster> startEach(Trial trial, String row, Trial.Starter starter)
            throws IOException, InterruptedException {
        List<Cluster> clusters = new ArrayList<>();
        for (Product server : trial.locations().servers()) {
            trial.attempt(row + ", start, " + server.name(), () -> clusters.add(trial.start(server, starter)));
        }
        return clusters;
    }

    public void onNewClusters(Trial.Starter starter) throws IOException, InterruptedException {
        for (int round = 1; round <= trial.options().count("rounds"); round++) {
            onceOnNewClusters("round " + round, starter);
        }
    }

    public void onceOnNewClusters(String step, Trial.Starter starter) throws IOException, InterruptedException {
        trial.forEachServer(row + ", " + step, (inner, server) -> add(step, inner.start(server, starter)));
    }

    public void on(List<Cluster> clusters) throws IOException, InterruptedException {
        for (int round = 1; round <= trial.options().count("rounds"); round++) {
            onceOn("round " + round, clusters);
        }
    }

    public void onceOn(String step, List<Cluster> clusters) throws IOException, InterruptedException {
        for (Cluster cluster : clusters) {
            trial.attempt(row + ", " + step + ", " + cluster.product().name(), () -> add(step, cluster));
        }
    }

    private void add(String step, Cluster cluster) throws IOException, InterruptedException {
        List<Figure> figures = measure.on(cluster).stream()
                .map(figure -> figure.prefixed(prefix))
                .toList();
        trial.output().add("`" + row + "`", step, cluster.product().name(), figures);
    }
}
