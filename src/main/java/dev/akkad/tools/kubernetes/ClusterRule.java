package dev.akkad.tools.kubernetes;

import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.tools.kubernetes.Bootstrap.Source;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides when the controller founds, restores, admits or removes. It changes nothing; {@link Reconciler} acts.
 *
 * @param state read before all else, and the reports before the pods
 * @param backup is read only where data wait
 */
record ClusterRule(ClusterState state, Volumes volumes, Supplier<BackupView> backup) {
    sealed interface Decision {}

    /** A majority serves, so pods are admitted and members are removed. */
    record Maintain(ClusterView.Serving cluster) implements Decision {}

    /** A lost volume must be replaced even while the controller's password or certificate is wrong. */
    record Unreadable(String error, boolean admitsPods) implements Decision {}

    /** No volume has data that count, so the controller requests a bootstrap by itself. */
    record Request(Source source) implements Decision {}

    record Continue(Bootstrap bootstrap) implements Decision {}

    /** The pending bootstrap is no longer needed. */
    enum Cancel implements Decision {
        MAJORITY_RETURNED,
        DATA_RETURNED
    }

    /** No majority answers, and the controller must not bootstrap by itself. */
    enum Wait implements Decision {
        SCALED_TO_ZERO,
        WITHDRAWN,
        DATA_ASIDE,
        DATA_REFUSED,
        FIRST_REPORTS,
        FOUNDER_STARTING,
        /** Pods were joining members that are lost now. They restart, so that their init containers report anew. */
        ONLY_JOINERS_LEFT,
        DATA_MAY_RETURN
    }

    /** How far a bootstrap has come. */
    sealed interface Progress {}

    record Stopping(List<Pod> pods) implements Progress {}

    enum Pending implements Progress {
        NO_REPORT,
        MAY_FORCE,
        AT_WORK
    }

    record Failed(Pod founder, String problem) implements Progress {}

    record Done(Pod founder) implements Progress {}

    Decision decide(ClusterView view) {
        if (state.bootstrap().isPresent()) {
            return whilePending(state.bootstrap().get(), view);
        }
        if (view instanceof ClusterView.Serving cluster) {
            return new Maintain(cluster);
        }
        if (view instanceof ClusterView.Refusing refusing) {
            return new Unreadable(refusing.reason(), volumes.isAnyAvailable());
        }
        boolean servesUnseen = volumes.isAnyAvailable() && state.hasServedUnseen();
        if (servesUnseen || isMajorityReady()) {
            return new Unreadable(((ClusterView.Silent) view).reason(), servesUnseen);
        }
        return withoutMajority();
    }

    private Decision whilePending(Bootstrap bootstrap, ClusterView view) {
        if (state.forcing().isPresent()) {
            return new Continue(bootstrap);
        }
        if (view instanceof ClusterView.Serving
                && bootstrap.refusal(Evidence.of(view.sightings(), false)).isPresent()) {
            return Cancel.MAJORITY_RETURNED;
        }
        if (bootstrap.isAutomatic() && hasDataThatCount()) {
            return Cancel.DATA_RETURNED;
        }
        return new Continue(bootstrap);
    }

    private Decision withoutMajority() {
        if (volumes.scale().voters() == 0) {
            return Wait.SCALED_TO_ZERO;
        }
        if (withData().isEmpty()) {
            return withoutData();
        }
        if (!refusals().isEmpty()
                && volumes.where(pod -> state.isFounder(pod.uid())).isEmpty()) {
            return Wait.DATA_REFUSED;
        }
        if (!state.hasRun()) {
            return Wait.FIRST_REPORTS;
        }
        if (state.wasBootstrapped() && state.members().isEmpty()) {
            return Wait.FOUNDER_STARTING;
        }
        return Pod.names(joiners()).containsAll(withData()) ? Wait.ONLY_JOINERS_LEFT : Wait.DATA_MAY_RETURN;
    }

    private Decision withoutData() {
        if (state.isWithdrawn()) {
            return Wait.WITHDRAWN;
        }
        if (hasDataThatCount()) {
            return Wait.DATA_ASIDE;
        }
        return new Request(state.hasRun() ? Source.BACKUP : Source.EMPTY);
    }

    /** The founder begins once no pod can run a member. Pods that come later see the bootstrap before they start. */
    Progress progress(Bootstrap bootstrap) {
        List<Pod> stopping = volumes.where(pod -> mustStop(pod, bootstrap));
        if (!stopping.isEmpty()) {
            return new Stopping(stopping);
        }
        Optional<Report> report = volumes.pod(bootstrap.founder()).flatMap(volumes::waiting);
        if (report.isEmpty()) {
            return Pending.NO_REPORT;
        }
        Pod founder = volumes.pod(bootstrap.founder()).orElseThrow();
        Report.Attempt attempt = report.get().attempt();
        boolean hasTried = attempt.incarnation() == bootstrap.incarnation();
        boolean mayComplete = !bootstrap.isAutomatic() || withData().isEmpty();
        if (hasTried && attempt.hasSucceeded() && mayComplete) {
            return new Done(founder);
        }
        if (state.awaitsForcingPermit(bootstrap)) {
            return beforeForcing(bootstrap, founder, report.get());
        }
        return hasTried && !attempt.hasSucceeded() ? new Failed(founder, attempt.problem()) : Pending.AT_WORK;
    }

    private boolean mustStop(Pod pod, Bootstrap bootstrap) {
        if (state.stopping().isPresent()) {
            return state.stopping().get().contains(pod.uid()) || pod.isRunning();
        }
        boolean isChosenByOperator = !bootstrap.isAutomatic() && pod.name().equals(bootstrap.founder());
        return isChosenByOperator || !isEmpty(pod);
    }

    /** A survivor is compared with the backup again, now that its volume is known. */
    private Progress beforeForcing(Bootstrap bootstrap, Pod founder, Report report) {
        Optional<DataDirectory> data = report.directories().stream()
                .filter(each -> each.name().equals(bootstrap.directory()) && each.isRead())
                .findAny();
        if (data.isEmpty()) {
            return new Failed(founder, "its volume has no readable " + bootstrap.directory());
        }
        if (bootstrap.discardsNewer()) {
            return Pending.MAY_FORCE;
        }
        return backup.get()
                .newerThan(data.get())
                .<Progress>map(end -> new Failed(founder, "the backup has more: " + BackupView.describe(end)))
                .orElse(Pending.MAY_FORCE);
    }

    /** The pods that may join a serving cluster: those without data, and those whose data are obsolete. */
    List<Pod> toAdmit() {
        return volumes.where(pod -> isWanted(pod)
                && volumes.waiting(pod)
                        .filter(report -> report.inPlace().stream().allMatch(data -> StartRule.isObsolete(state, data)))
                        .isPresent());
    }

    /** The members that are scaled away, in the order of their removal. */
    List<ClusterView.Member> toRemove(ClusterView.Serving cluster) {
        return cluster.members().stream()
                .filter(member -> volumes.scale().isScaledAway(member.pod()))
                .sorted(Comparator.comparing(ClusterView.Member::pod).reversed())
                .toList();
    }

    /** A pod whose member was removed under it, as by two quick changes of the size, exits until it is replaced. */
    List<Pod> toRestart() {
        return volumes.where(pod -> isWanted(pod) && !isAdmitted(pod)).stream()
                .filter(pod -> pod.hasExited() && state.hasLostItsMember(pod.name()))
                .toList();
    }

    List<Pod> joiners() {
        return volumes.where(pod -> isAdmitted(pod) && !pod.isDeleted());
    }

    /** What the pods say whose data {@link StartRule} has refused. */
    List<String> refusals() {
        return volumes.where(pod -> !isAdmitted(pod)).stream()
                .flatMap(pod -> volumes.waiting(pod).filter(Report::isRefused).stream()
                        .map(report -> pod.name() + " " + report.refusal()))
                .toList();
    }

    /** The names of the pods that may have data, whether or not they exist now. */
    List<String> withData() {
        TreeSet<String> names = new TreeSet<>(volumes.scale().pods());
        names.addAll(state.members().keySet());
        names.addAll(Pod.names(volumes.pods()));
        Pod.names(volumes.where(this::isEmpty)).forEach(names::remove);
        return List.copyOf(names);
    }

    boolean isEmpty(Pod pod) {
        return volumes.isEmpty(pod) && !isAdmitted(pod) && !state.isFounder(pod.uid());
    }

    private boolean hasDataThatCount() {
        return volumes.waitingData().stream().anyMatch(data -> counts(data, backup.get()));
    }

    /** Data in place always count. Those aside count unless they were dismissed, or the backup has all of them. */
    private boolean counts(DataDirectory data, BackupView backedUp) {
        return data.isInPlace() || !(state.isDismissed(data) || backedUp.contains(data));
    }

    private boolean isMajorityReady() {
        Scale scale = volumes.scale();
        int voters = Math.max(scale.voters(), state.voters(scale).size());
        return volumes.where(pod -> pod.isAvailable() && scale.isVoter(pod.name()))
                        .size()
                > voters / 2;
    }

    private boolean isWanted(Pod pod) {
        return !pod.isDeleted() && volumes.scale().pods().contains(pod.name());
    }

    private boolean isAdmitted(Pod pod) {
        return state.isAdmitted(pod.name(), pod.uid());
    }
}
