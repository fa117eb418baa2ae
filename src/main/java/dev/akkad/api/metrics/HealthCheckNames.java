package dev.akkad.api.metrics;

import java.util.List;

/** The checks behind /livez and /readyz, as their pages and metrics name them. */
public final class HealthCheckNames {
    public static final String DATA_CORRUPTION = "data_corruption";
    public static final String SERIALIZABLE_READ = "serializable_read";
    public static final String LINEARIZABLE_READ = "linearizable_read";
    public static final String NON_LEARNER = "non_learner";
    public static final String REPLICA_SPACE = "replica_space";
    public static final List<String> LIVEZ = List.of(SERIALIZABLE_READ);
    public static final List<String> READYZ =
            List.of(DATA_CORRUPTION, SERIALIZABLE_READ, LINEARIZABLE_READ, NON_LEARNER);
    public static final List<String> REPLICA_READYZ =
            List.of(DATA_CORRUPTION, SERIALIZABLE_READ, LINEARIZABLE_READ, REPLICA_SPACE);

    private HealthCheckNames() {}
}
