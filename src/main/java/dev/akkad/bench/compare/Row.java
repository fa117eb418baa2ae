package dev.akkad.bench.compare;

import dev.akkad.bench.compare.trial.Trial;
import java.util.List;

/**
 * What {@code --rows} can name.
 *
 * @param body measures it; rows that share clusters have the same body, which runs once for all of them
 * @param flags which of the optional flags it takes; only the rows of {@link Group#FEATURES} differ in that
 */
record Row(String name, Group group, Trial.Body body, List<String> flags) {
    /** Rows that take the same flags and need the same programs. */
    enum Group {
        NUMBERED,
        OVERVIEW,
        CLIENTS,
        STORAGE,
        LARGE,
        FEATURES
    }
}
