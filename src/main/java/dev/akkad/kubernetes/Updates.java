package dev.akkad.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Which pod may stop for an update. Pure.
 *
 * @param answers whether a voter is ready at this moment, by its own word
 */
record Updates(ClusterState state, Scale scale, List<Pod> pods, Predicate<String> answers) {
    /** Fewer voters lose their majority at any restart. */
    static final int VOTERS_WITH_SPARE = 3;

    /**
     * The pod to delete. Those that do not serve come first, because the update may be what repairs them.
     *
     * @param takesReadyPods false while Kubernetes replaces those
     */
    Optional<Pod> next(boolean takesReadyPods) {
        List<Pod> outdated = pods.stream()
                .filter(pod -> pod.isOutdated() && !pod.isDeleted())
                .sorted(Comparator.comparing((Pod pod) -> scale.isVoter(pod.name()))
                        .thenComparing(Pod::name)
                        .reversed())
                .toList();
        boolean isSettled = pods.stream().map(Pod::name).toList().containsAll(scale.pods())
                && pods.stream()
                        .allMatch(pod -> pod.isAvailable() || pod.isLost() || pod.isOutdated() && !pod.isDeleted());
        return outdated.stream()
                .filter(this::isUseless)
                .findFirst()
                .or(() -> outdated.stream()
                        .filter(pod ->
                                takesReadyPods && isSettled && state.order().isEmpty() && pod.isReady())
                        .findFirst()
                        .filter(this::isSpare));
    }

    private boolean isUseless(Pod pod) {
        return switch (pod.phase()) {
            case PENDING -> true;
            case PREPARING ->
                state.order().filter(order -> order.seed().equals(pod.name())).isEmpty() && !isTemplateSuspect();
            case EXITED -> !isTemplateSuspect();
            case RUNNING -> !isTemplateSuspect() && (pods.stream().noneMatch(Pod::isReady) || isSpare(pod));
            case READY, LOST -> false;
        };
    }

    /** A pod that only restarts must not be given a template with which another has not got ready. */
    private boolean isTemplateSuspect() {
        List<Pod> updated = pods.stream()
                .filter(pod -> !pod.isOutdated() && !pod.isDeleted())
                .toList();
        boolean isClusterDown = pods.stream().noneMatch(Pod::isReady);
        return !updated.isEmpty()
                && updated.stream()
                        .noneMatch(pod -> pod.isReady() || isClusterDown && (pod.isPreparing() || pod.isRunning()));
    }

    /** Whether the others keep the majority; or, where none can be spare, whether all are ready. */
    boolean isSpare(Pod pod) {
        Set<String> voters = new TreeSet<>(
                state.members().isEmpty() ? scale.voterPods() : state.members().keySet());
        voters.removeIf(name -> !scale.isVoter(name));
        if (!scale.isVoter(pod.name())) {
            return true;
        }
        long others = pods.stream()
                .filter(other -> voters.contains(other.name()) && !other.name().equals(pod.name()))
                // Of two that wait in their hooks, the higher goes first.
                .filter(other -> !other.isDeleted()
                        || pod.isDeleted()
                                && (other.isOutdated() || !pod.isOutdated())
                                && other.name().compareTo(pod.name()) < 0)
                .filter(other -> other.isRunning() && answers.test(other.name()))
                .count();
        return others >= (voters.size() < VOTERS_WITH_SPARE ? voters.size() - 1 : voters.size() / 2 + 1);
    }

    /** The end of the status; empty without an update. */
    String progress() {
        List<String> outdated =
                pods.stream().filter(Pod::isOutdated).map(Pod::name).toList();
        return outdated.isEmpty()
                ? ""
                : "; to be updated: " + String.join(", ", outdated)
                        + (scale.voters() < VOTERS_WITH_SPARE ? "; each voter's restart stops all writes" : "");
    }
}
