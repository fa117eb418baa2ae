package dev.akkad.it.process;

import dev.akkad.it.cluster.MetricsPage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** All labels and label values ever seen on the samples of each metric. */
final class SeenLabels {
    /** What Prometheus adds to every sample, and its operator on Kubernetes. */
    private static final Set<String> ADDED = Set.of("job", "namespace", "instance", "endpoint");

    private final Map<String, Map<String, Set<String>>> valuesByMetric = new HashMap<>();

    void add(MetricsPage.Sample sample) {
        Map<String, Set<String>> values = valuesByMetric.computeIfAbsent(sample.name(), any -> new TreeMap<>());
        sample.labels()
                .forEach((label, value) ->
                        values.computeIfAbsent(label, any -> new TreeSet<>()).add(value));
    }

    /** Whether there is such a label; and its value, where one is named and not a pattern. */
    boolean has(PromQl.Label label) {
        if (ADDED.contains(label.name()) || label.metric().equals("up")) {
            return ADDED.contains(label.name());
        }
        Set<String> values =
                valuesByMetric.getOrDefault(label.metric(), Map.of()).getOrDefault(label.name(), Set.of());
        boolean isNamed = label.operator().equals("=") || label.operator().equals("!=");
        return isNamed ? values.contains(label.value()) : !values.isEmpty();
    }
}
