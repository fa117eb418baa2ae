package dev.akkad.api.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;

/** The metrics of the checks behind /livez and /readyz. A check that has not run has no result. */
public final class CheckMetrics {
    private static final String SUCCESS = "success";
    private static final String ERROR = "error";

    private final Gauge last;
    private final Counter runs;

    CheckMetrics(PrometheusRegistry registry) {
        last = Gauge.builder()
                .name("etcd_server_healthcheck")
                .help("Result of each check, the last time it ran.")
                .labelNames("type", "name")
                .register(registry);
        runs = Counter.builder()
                .name("etcd_server_healthchecks_total")
                .help("Checks run.")
                .labelNames("type", "name", "status")
                .register(registry);
        start("livez", HealthCheckNames.LIVEZ);
        start("readyz", HealthCheckNames.READYZ);
    }

    private void start(String type, List<String> names) {
        for (String name : names) {

            runs.labelValues(type, name, SUCCESS);
            runs.labelValues(type, name, ERROR);
        }
    }

    /** @param type livez or readyz */
    public void onCheck(String type, String name, boolean isHealthy) {
        last.labelValues(type, name).set(isHealthy ? 1 : 0);
        runs.labelValues(type, name, isHealthy ? SUCCESS : ERROR).inc();
    }
}
