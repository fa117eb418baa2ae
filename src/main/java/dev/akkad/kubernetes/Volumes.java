package dev.akkad.kubernetes;

import dev.akkad.lineage.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * What is known of a release's volumes.
 *
 * @param reports by pod
 */
record Volumes(String namespace, Scale scale, List<Pod> pods, Map<String, Report> reports) {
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
    Map<String, List<Holding>> holdings(ClusterState state, ToLongFunction<String> revisions) {
        Map<String, List<Holding>> all = new TreeMap<>();
        for (Pod pod : pods) {
            List<Holding> held = new ArrayList<>(own(pod).map(Report::holdings).orElse(List.of()));
            if (waiting(pod).isEmpty()) {
                held.removeIf(Holding::isInPlace);
                long revision = pod.isRunning() ? revisions.applyAsLong(pod.name()) : 0;
                held.add(
                        0,
                        new Holding(
                                Holding.IN_PLACE,
                                state.epoch(),
                                0,
                                "",
                                new Position(0, state.served().lineage(), revision),
                                0,
                                Instant.ofEpochSecond(state.sampled())));
            }
            all.put(pod.name(), held);
        }
        return all;
    }
}
