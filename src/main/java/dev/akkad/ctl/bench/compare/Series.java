package dev.akkad.ctl.bench.compare;

import java.io.IOException;
import java.nio.file.Path;

/** A trial that gets a new cluster of each product in every round. */
record Series(Topic topic, Starter starter, Overview.Trial trial) {
    interface Starter {
        Cluster start(Product product, Path directory) throws IOException, InterruptedException;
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
