package dev.akkad.ctl.bench.compare;

import java.io.IOException;
import java.nio.file.Path;

/** A trial that gets a new cluster of each product in every round, unless it {@link #keepsClusters}. */
record Series(Topic topic, Starter starter, Overview.Trial trial) {
    interface Starter {
        Cluster start(Product product, Path directory) throws IOException, InterruptedException;
    }

    /** Whether all rounds share one cluster of each product, which takes minutes to age. */
    boolean keepsClusters() {
        return topic == Topic.KUBERNETES_OLD;
    }

    /** The same, with words before the name of each figure. */
    Series labelled(String label) {
        return new Series(
                topic,
                starter,
                cluster -> trial.on(cluster).stream()
                        .map(figure -> new Figure(label + ": " + figure.name(), figure.value()))
                        .toList());
    }
}
