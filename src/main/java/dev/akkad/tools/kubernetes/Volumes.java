package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * What is known of a release's volumes.
 *
 * @param reports by pod
 */
record Volumes(String namespace, Scale scale, List<Pod> pods, Map<String, Report> reports) {
    List<Pod> where(Predicate<Pod> condition) {
        return pods.stream().filter(condition).toList();
    }

    Optional<Pod> pod(String name) {
        return pods.stream().filter(pod -> pod.name().equals(name)).findAny();
    }

    boolean isAnyAvailable() {
        return pods.stream().anyMatch(Pod::isAvailable);
    }

    List<DataDirectory> waitingData() {
        return pods.stream()
                .flatMap(pod -> waiting(pod).stream())
                .flatMap(report -> report.directories().stream())
                .toList();
    }

    /** A report counts only while the kubelet confirms that this pod's init container runs. */
    Optional<Report> waiting(Pod pod) {
        return own(pod).filter(report -> report.isWaiting() && pod.isPreparing() && !pod.isDeleted());
    }

    /** What an operator types for a subcommand of {@code akkadctl kubernetes}, whatever the current namespace is. */
    String command(String words) {
        return exec("deployment/" + scale.name() + "-controller", "kubernetes " + words);
    }

    String exec(String target, String words) {
        return "kubectl exec " + target + " -n " + namespace + " -- akkadctl " + words;
    }

    boolean isEmpty(Pod pod) {
        return waiting(pod).filter(report -> report.inPlace().isEmpty()).isPresent();
    }

    private Optional<Report> own(Pod pod) {
        return Optional.ofNullable(reports.get(pod.name()))
                .filter(report -> report.uid().equals(pod.uid()));
    }

    /**
     * The data of each pod that has reported or answers.
     *
     * @param revisions of running members; 0 = unknown
     */
    Map<String, List<DataDirectory>> directories(ClusterState state, ToLongFunction<String> revisions) {
        Map<String, List<DataDirectory>> all = new TreeMap<>();
        for (Pod pod : pods) {
            List<DataDirectory> held =
                    new ArrayList<>(own(pod).map(Report::directories).orElse(List.of()));
            if (waiting(pod).isEmpty()) {
                held.removeIf(DataDirectory::isInPlace);
                long revision = pod.isRunning() ? revisions.applyAsLong(pod.name()) : 0;
                held.add(
                        0,
                        new DataDirectory(
                                DataDirectory.IN_PLACE,
                                state.incarnation(),
                                0,
                                "",
                                Position.of(state.served().lineage(), revision),
                                0,
                                Instant.ofEpochSecond(state.sampled())));
            }
            all.put(pod.name(), held);
        }
        return all;
    }
}
