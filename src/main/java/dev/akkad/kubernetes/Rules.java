package dev.akkad.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The controller's next step. Pure: it changes only the given state, which must be stored before anything is done.
 *
 * @param state read before all else, and the reports before the pods
 * @param backup is asked only where data wait
 */
record Rules(ClusterState state, Volumes volumes, Supplier<BackupView> backup, Instant now) {
    /** For how long a seed's pod tries again, before it is replaced. */
    static final Duration SEED_PATIENCE = Duration.ofMinutes(1);

    /** The reason of a Kubernetes event. */
    enum Condition {
        HEALTHY("Healthy", false),
        FOUNDING("Founding", false),
        STOPPED("Stopped", false),
        FRAGILE("NoFaultTolerance", true),
        RECOVERING("Recovering", true),
        WAITING("WaitingForOperator", true),
        UNAVAILABLE("Unavailable", true);

        final String reason;
        final boolean isWarning;

        Condition(String reason, boolean isWarning) {
            this.reason = reason;
            this.isWarning = isWarning;
        }
    }

    /** @param restart pods to delete, so that their init containers run again */
    record Step(Condition condition, String status, List<Pod> restart, Optional<ClusterView.Member> remove) {
        static Step of(Condition condition, String status) {
            return new Step(condition, status, List.of(), Optional.empty());
        }
    }

    Step next(ClusterView view) {
        state.retainAdmissionsOf(
                where(pod -> !pod.isReady()).stream().map(Pod::uid).toList());
        boolean isAnyReady = !where(Pod::isAvailable).isEmpty();
        if (isAnyReady || !waitingData().isEmpty()) {
            state.markAsRun();
        }
        if (isAnyReady && !(view instanceof ClusterView.Serving)) {
            state.recordUnseen(now);
        }

        if (state.order().filter(order -> isVoid(order, view)).isPresent()) {
            state.dropOrder();
        }

        Step step;
        if (state.order().isPresent()) {
            step = carryOut(state.order().get());
        } else if (view instanceof ClusterView.Serving serving) {
            step = keep(serving);
        } else if (view instanceof ClusterView.Refusing refusing) {
            step = keepUnseen(refusing.reason(), isAnyReady);
        } else if (isAnyReady && state.hasServedUnseen() || isMajorityReady()) {
            step = keepUnseen(((ClusterView.Silent) view).reason(), state.hasServedUnseen());
        } else {
            step = revive();
        }
        state.setStatus(step.status());
        return step;
    }

    /** A majority, or a volume, may have returned since the order was given. */
    private boolean isVoid(Order order, ClusterView view) {
        return state.forcing().isEmpty()
                && (view instanceof ClusterView.Serving && !order.replaces()
                        || order.isAutomatic() && hasDataThatCount());
    }

    private boolean isMajorityReady() {
        return where(pod -> pod.isAvailable() && scale().isVoter(pod.name())).size()
                > Math.max(
                                scale().voters(),
                                state.members().keySet().stream()
                                        .filter(scale()::isVoter)
                                        .count())
                        / 2;
    }

    private Step keep(ClusterView.Serving cluster) {
        Map<String, Long> members = new TreeMap<>();
        cluster.members().stream()
                .filter(member -> Scale.isPodOf(scale().name(), member.pod()))
                .forEach(member -> members.put(member.pod(), member.id()));
        state.recordServing(cluster.position(), members, now);
        admitPods();

        List<ClusterView.Member> leaving = cluster.members().stream()
                .filter(member -> scale().isScaledAway(member.pod()))
                .sorted(Comparator.comparing(ClusterView.Member::pod).reversed())
                .toList();
        // As when the size was changed twice in quick succession: its member exits at every start.
        List<Pod> removed = where(pod -> isWanted(pod)
                && pod.hasExited()
                && !members.containsKey(pod.name())
                && state.removedMember(pod.name()) != 0
                && !isAdmitted(pod));

        List<String> voters = cluster.members().stream()
                .filter(ClusterView.Member::isVoter)
                .map(ClusterView.Member::pod)
                .toList();
        int ready =
                where(pod -> pod.isAvailable() && voters.contains(pod.name())).size();
        int spare = ready - (voters.size() / 2 + 1);
        List<String> joining = new ArrayList<>(scale().pods());
        joining.removeIf(pod -> scale().voterPods().contains(pod) ? voters.contains(pod) : members.containsKey(pod));
        String status = "%d of %d voters are ready, so %s%s%s"
                .formatted(
                        ready,
                        voters.size(),
                        spare > 0 ? spare + " may fail" : "one more failure loses the majority",
                        listed("; joining: ", joining),
                        listed(
                                "; leaving: ",
                                leaving.stream().map(ClusterView.Member::pod).toList()));
        String warning = warning(cluster);
        Condition condition = spare > 0 ? Condition.HEALTHY : Condition.FRAGILE;
        return new Step(
                warning.isEmpty() ? condition : Condition.WAITING,
                status + warning,
                removed,
                leaving.stream().findFirst());
    }

    private String warning(ClusterView.Serving cluster) {
        List<String> warnings = new ArrayList<>(doubts());
        if (state.history() != 0 && cluster.position().revision() < state.latestRevision()) {
            warnings.add("the revision has gone back from " + state.latestRevision());
        }
        return warnings.isEmpty() ? "" : "; " + String.join("; ", warnings) + "; to decide, see " + advice();
    }

    /** A lost volume must be replaced even while the controller's password or certificate is wrong. */
    private Step keepUnseen(String reason, boolean admits) {
        if (admits) {
            admitPods();
        }
        return Step.of(Condition.UNAVAILABLE, "the controller cannot read the cluster: " + reason);
    }

    /** Those without data, and those whose data the serving cluster has replaced. */
    private void admitPods() {
        DataRule rule = new DataRule(state, BackupView.NONE);
        where(pod -> isWanted(pod)
                        && volumes.waiting(pod)
                                .filter(report -> report.inPlace().stream()
                                        .allMatch(data -> rule.judge(data).standing() == DataRule.Standing.OBSOLETE))
                                .isPresent())
                .forEach(state::admit);
    }

    /** Without a majority. */
    private Step revive() {
        if (scale().voters() == 0) {
            return Step.of(Condition.STOPPED, "the cluster is scaled to zero, and keeps its members");
        }
        SortedSet<String> withData = withData();
        if (withData.isEmpty() && (state.isWithdrawn() || hasDataThatCount())) {
            return Step.of(
                    Condition.WAITING,
                    (state.isWithdrawn() ? "the order was withdrawn" : "data lie aside that the backup may lack")
                            + "; to decide, see " + advice());
        } else if (withData.isEmpty()) {
            Order.Source source = state.hasRun() ? Order.Source.BACKUP : Order.Source.EMPTY;
            Order order =
                    Order.automatic(state.nextEpoch(now), scale().voterPods().get(0), source);
            state.place(order, List.of());
            return carryOut(order);
        }
        List<String> empty = where(this::isEmpty).stream().map(Pod::name).toList();
        boolean isSeedStarting = !where(pod -> state.isSeed(pod.uid())).isEmpty();
        if (!doubts().isEmpty() && !isSeedStarting) {
            return Step.of(
                    Condition.WAITING,
                    "no majority answers; " + String.join("; ", doubts()) + "; to decide, see " + advice());
        } else if (!state.hasRun()) {
            return Step.of(Condition.FOUNDING, listed("no cluster serves yet; waiting for ", List.copyOf(withData)));
        } else if (state.epoch() > 0 && state.members().isEmpty()) {
            return Step.of(Condition.FOUNDING, listed("the cluster begins; waiting for ", List.copyOf(withData)));
        }

        // They were to join members that are lost now. Whether they got any data, only their init containers can tell.
        List<Pod> admitted = where(pod -> isAdmitted(pod) && !pod.isDeleted());
        boolean areAllNew = admitted.stream().map(Pod::name).toList().containsAll(withData);
        List<String> absent =
                state.members().keySet().stream().filter(scale()::isScaledAway).toList();
        String status = "no majority answers%s%s; if the data are lost for good, see %s"
                .formatted(
                        listed("; without data: ", empty),
                        listed("; scale up again for the members ", absent),
                        advice());
        return new Step(Condition.UNAVAILABLE, status, areAllNew ? admitted : List.of(), Optional.empty());
    }

    /** The seed begins once no pod can run a member. Pods that come later see the order before they start one. */
    private Step carryOut(Order order) {
        List<Pod> stopping = state.stopping()
                .map(uids -> where(pod -> uids.contains(pod.uid()) || pod.isRunning()))
                .orElseGet(() -> where(pod ->
                        !isEmpty(pod) || !order.isAutomatic() && pod.name().equals(order.seed())));
        state.setStopping(stopping.stream().map(Pod::uid).toList());
        if (!stopping.isEmpty()) {
            List<String> names = stopping.stream().map(Pod::name).toList();
            return new Step(
                    Condition.RECOVERING,
                    order.describe() + listed(", once these pods have stopped: ", names),
                    stopping.stream().filter(pod -> !pod.isDeleted()).toList(),
                    Optional.empty());
        }
        List<Pod> seed = where(pod -> pod.name().equals(order.seed()) && !pod.isDeleted());
        if (seed.stream().anyMatch(pod -> hasCarriedOut(order, pod))) {
            state.begin(order, seed.get(0).uid(), now);
            return Step.of(Condition.FOUNDING, "the cluster begins; waiting for " + order.seed());
        }
        seed.forEach(pod -> volumes.waiting(pod).ifPresent(report -> follow(order, report)));
        if (!state.problem().isEmpty()) {
            // Only a new pod gets a corrected spec or variable, and no rollout reaches a seed that is not ready.
            return new Step(
                    Condition.WAITING,
                    order.describe() + ", but " + state.problem() + "; to decide, see " + advice(),
                    seed.stream()
                            .filter(pod -> state.hasFailedBefore(pod, now.minus(SEED_PATIENCE)))
                            .toList(),
                    Optional.empty());
        }
        return Step.of(
                state.hasRun() ? Condition.RECOVERING : Condition.FOUNDING,
                order.describe()
                        + (seed.stream().anyMatch(Pod::isPreparing) ? "" : ", once its pod runs")
                        + (order.isAutomatic() ? listed("; waiting for ", List.copyOf(withData())) : ""));
    }

    private boolean hasCarriedOut(Order order, Pod seed) {
        return volumes.waiting(seed)
                        .filter(report -> report.attempt().equals(new Report.Attempt(order.epoch(), "")))
                        .isPresent()
                && (!order.isAutomatic() || withData().isEmpty());
    }

    private void follow(Order order, Report seed) {
        String problem =
                seed.attempt().epoch() == order.epoch() ? seed.attempt().problem() : "";
        if (order.source() == Order.Source.SURVIVOR && !state.forcing().equals(order.seed())) {
            problem = objection(order, seed);
            if (problem.isEmpty()) {
                state.permitForcing(order.seed());
            }
        }
        if (problem.isEmpty()) {
            state.clearProblem();
        } else {
            state.setProblem(problem, seed.uid(), now);
        }
    }

    /** Why the survivor must not be forced, now that its volume is known; may be empty. */
    private String objection(Order order, Report seed) {
        Optional<Holding> data = seed.holdings().stream()
                .filter(each -> each.directory().equals(order.directory()) && each.isRead())
                .findAny();
        if (data.isEmpty()) {
            return "its volume has no readable " + order.directory();
        }
        return order.discardsNewer()
                ? ""
                : new DataRule(state, backup.get())
                        .newerThan(data.get())
                        .map(end -> "the backup has more: " + BackupView.describe(end))
                        .orElse("");
    }

    private List<Holding> waitingData() {
        return volumes.pods().stream()
                .flatMap(pod -> volumes.waiting(pod).stream())
                .flatMap(report -> report.holdings().stream())
                .toList();
    }

    private boolean hasDataThatCount() {
        return waitingData().stream().anyMatch(data -> new DataRule(state, backup.get()).forbidsAutomaticOrder(data));
    }

    private List<String> doubts() {
        return where(pod -> !isAdmitted(pod)).stream()
                .flatMap(pod -> volumes
                        .waiting(pod)
                        .filter(report -> !report.doubt().isEmpty())
                        .map(report -> pod.name() + " " + report.doubt())
                        .stream())
                .toList();
    }

    private String advice() {
        return volumes.command("recover");
    }

    private Scale scale() {
        return volumes.scale();
    }

    /** The pods that may have data, whether or not they exist now. */
    private SortedSet<String> withData() {
        SortedSet<String> names = new TreeSet<>(scale().pods());
        names.addAll(state.members().keySet());
        volumes.pods().forEach(pod -> names.add(pod.name()));
        where(pod -> isEmpty(pod) && !pod.isDeleted()).forEach(pod -> names.remove(pod.name()));
        return names;
    }

    private boolean isWanted(Pod pod) {
        return !pod.isDeleted() && scale().pods().contains(pod.name());
    }

    private boolean isEmpty(Pod pod) {
        return volumes.isEmpty(pod) && !isAdmitted(pod) && !state.isSeed(pod.uid());
    }

    private boolean isAdmitted(Pod pod) {
        return state.isAdmitted(pod.name(), pod.uid());
    }

    private List<Pod> where(Predicate<Pod> condition) {
        return volumes.pods().stream().filter(condition).toList();
    }

    private static String listed(String lead, List<String> names) {
        return names.isEmpty() ? "" : lead + String.join(", ", names);
    }
}
