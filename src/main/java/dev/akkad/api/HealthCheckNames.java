package dev.akkad.api;

import java.util.List;

/** The checks behind /livez and /readyz, as their pages and metrics name them. */
final class HealthCheckNames {
    static final String DATA_CORRUPTION = "data_corruption";
    static final String SERIALIZABLE_READ = "serializable_read";
    static final String LINEARIZABLE_READ = "linearizable_read";
    static final String NON_LEARNER = "non_learner";
    static final List<String> LIVEZ = List.of(SERIALIZABLE_READ);
    static final List<String> READYZ = List.of(DATA_CORRUPTION, SERIALIZABLE_READ, LINEARIZABLE_READ, NON_LEARNER);

    private HealthCheckNames() {}
}
