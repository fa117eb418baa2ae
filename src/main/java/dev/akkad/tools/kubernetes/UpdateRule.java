package dev.akkad.tools.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides which pod may stop for an update. It changes nothing; {@link Controller} and {@link PreStop} act.
 *
 * @param answers whether a voter is ready at this moment, by its own word
 */
record UpdateRule(ClusterState state, Scale scale, List<Pod> pods, Predicate<String> answers) {
    /** Fewer voters lose their majority at any restart. */
    static final int VOTERS_WITH_SPARE = 3;

    sealed interface Decision {}

    /** The pod is deleted, and its StatefulSet creates it from the newest template. */
    record Replace(Pod pod) implements Decision {}

    /** No pod is deleted. */
    enum Hold implements Decision {
        NO_READY_POD_OUTDATED,
        LEFT_TO_KUBERNETES,
        BOOTSTRAP_PENDING,
        ANOTHER_POD_RESTARTS,
        NOT_SPARE
    }

    /**
     * Pods that do not serve come first, because the update may be what repairs them.
     *
     * @param takesReadyPods false while Kubernetes replaces those
     */
    Decision decide(boolean takesReadyPods) {
        List<Pod> outdated = pods.stream()
                .filter(pod -> pod.isOutdated() && !pod.isDeleted())
                .sorted(Comparator.comparing((Pod pod) -> scale.isVoter(pod.name()))
                        .thenComparing(Pod::name)
                        .reversed())
                .toList();
        Optional<Pod> useless = outdated.stream().filter(this::isUseless).findFirst();
        if (useless.isPresent()) {
            return new Replace(useless.get());
        }
        Optional<Pod> ready = outdated.stream().filter(Pod::isReady).findFirst();
        if (ready.isEmpty()) {
            return Hold.NO_READY_POD_OUTDATED;
        }
        if (!takesReadyPods) {
            return Hold.LEFT_TO_KUBERNETES;
        }
        if (state.bootstrap().isPresent()) {
            return Hold.BOOTSTRAP_PENDING;
        }
        boolean isSettled = pods.stream().allMatch(pod -> pod.isAvailable() || pod.isLost() || outdated.contains(pod));
        if (!isSettled || !Pod.names(pods).containsAll(scale.pods())) {
            return Hold.ANOTHER_POD_RESTARTS;
        }
        return isSpare(ready.get()) ? new Replace(ready.get()) : Hold.NOT_SPARE;
    }

    private boolean isUseless(Pod pod) {
        return switch (pod.phase()) {
            case PENDING, CREATING -> true;
            case PREPARING ->
                state.bootstrap()
                                .filter(bootstrap -> bootstrap.founder().equals(pod.name()))
                                .isEmpty()
                        && !isTemplateSuspect();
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
        if (updated.isEmpty()) {
            return false;
        }
        if (pods.stream().anyMatch(Pod::isReady)) {
            return updated.stream().noneMatch(Pod::isReady);
        }
        // Without a majority no pod gets ready, so there it must suffice that one runs.
        return updated.stream().noneMatch(pod -> pod.isPreparing() || pod.isRunning()) && !mayOnlyLackNodes(updated);
    }

    /** A pending pod may have lost its node, so the template is tried on others while those could form a majority. */
    private boolean mayOnlyLackNodes(List<Pod> updated) {
        long voters = updated.stream().filter(pod -> scale.isVoter(pod.name())).count();
        return updated.stream().allMatch(Pod::isPending) && scale.voters() - voters > scale.voters() / 2;
    }

    /** Whether the others keep the majority; or, where none can be spare, whether all are ready. */
    boolean isSpare(Pod pod) {
        List<String> voters = state.members().isEmpty() ? scale.voterPods() : state.voters(scale);
        if (!scale.isVoter(pod.name())) {
            return true;
        }
        long others = pods.stream()
                .filter(other -> voters.contains(other.name()) && !other.name().equals(pod.name()))
                .filter(other -> !other.isDeleted() || stopsBefore(pod, other))
                .filter(other -> other.isRunning() && answers.test(other.name()))
                .count();
        return others >= (voters.size() < VOTERS_WITH_SPARE ? voters.size() - 1 : voters.size() / 2 + 1);
    }

    /** Of two deleted pods that wait in their hooks, the higher stops first. A current one does not wait. */
    private static boolean stopsBefore(Pod pod, Pod other) {
        boolean doesOtherWait = other.isOutdated() || !pod.isOutdated();
        return pod.isDeleted() && doesOtherWait && other.name().compareTo(pod.name()) < 0;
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
