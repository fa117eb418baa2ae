package dev.akkad.api.metrics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The metrics of the checks behind /livez and /readyz. As in etcd, a check has no result until it has run. */
public final class CheckMetrics {
    private final Map<String, Check> byPath = new ConcurrentHashMap<>();

    private static final class Check {
        private final String type;
        private final String name;
        private final LongAdder successes = new LongAdder();
        private final LongAdder errors = new LongAdder();
        private volatile @Nullable Boolean wasHealthy;

        Check(String type, String name) {
            this.type = type;
            this.name = name;
        }
    }

    CheckMetrics() {
        Map.of("livez", HealthCheckNames.LIVEZ, "readyz", HealthCheckNames.READYZ)
                .forEach(this::startAtZero);
    }

    private void startAtZero(String type, List<String> names) {
        names.forEach(name -> check(type, name));
    }

    private Check check(String type, String name) {
        return byPath.computeIfAbsent(type + "/" + name, absent -> new Check(type, name));
    }

    /** @param type livez or readyz */
    public void onCheck(String type, String name, boolean isHealthy) {
        Check check = check(type, name);
        check.wasHealthy = isHealthy;
        (isHealthy ? check.successes : check.errors).increment();
    }

    void write(MetricFamilies families) {
        MetricFamilies.Family runs =
                families.counters("etcd_server_healthchecks_total", "Runs of each check behind /livez and /readyz.");
        MetricFamilies.Family last =
                families.gauges("etcd_server_healthcheck", "Whether each health check passed when it last ran.");
        for (Check check : byPath.values()) {
            runs.add(check.successes, "type", check.type, "name", check.name, "status", "success");
            runs.add(check.errors, "type", check.type, "name", check.name, "status", "error");
            Boolean wasHealthy = check.wasHealthy;
            if (wasHealthy != null) {
                last.add(wasHealthy ? 1 : 0, "type", check.type, "name", check.name);
            }
        }
    }
}
