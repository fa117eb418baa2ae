package dev.akkad.tools.kubernetes;

import dev.akkad.tools.kubernetes.ClusterRule.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Enters the decisions of {@link ClusterRule} into the state, which must be stored before the step is taken. */
record Reconciler(ClusterState state, Volumes volumes, Supplier<BackupView> backup, Instant now) {
    /** For how long a founder's pod tries again, before it is replaced. */
    static final Duration FOUNDER_PATIENCE = Duration.ofMinutes(1);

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
        Step(Condition condition, String status) {
            this(condition, status, List.of(), Optional.empty());
        }

        Step restarting(List<Pod> pods) {
            return new Step(condition, status, pods, remove);
        }
    }

    Step next(ClusterView view) {
        state.retainAdmissionsOf(volumes.where(pod -> !pod.isReady()));
        if (volumes.isAnyAvailable() || !volumes.waitingData().isEmpty()) {
            state.markAsRun();
        }
        if (volumes.isAnyAvailable() && !(view instanceof ClusterView.Serving)) {
            state.recordUnseen(now);
        }
        Step step = act(view);
        state.setStatus(step.status());
        return step;
    }

    private Step act(ClusterView view) {
        ClusterRule.Decision decision = rule().decide(view);
        if (decision instanceof ClusterRule.Maintain maintain) {
            return maintain(maintain.cluster());
        } else if (decision instanceof ClusterRule.Unreadable unreadable) {
            if (unreadable.admitsPods()) {
                rule().toAdmit().forEach(state::admit);
            }
            return new Step(Condition.UNAVAILABLE, "the controller cannot read the cluster: " + unreadable.error());
        } else if (decision instanceof ClusterRule.Request request) {
            String founder = volumes.scale().voterPods().get(0);
            state.request(Bootstrap.automatic(state.nextIncarnation(now), founder, request.source()), List.of());
            return advance(state.bootstrap().orElseThrow());
        } else if (decision instanceof ClusterRule.Continue pending) {
            return advance(pending.bootstrap());
        } else if (decision instanceof ClusterRule.Cancel) {
            state.cancelBootstrap();
            return act(view);
        }
        return await((ClusterRule.Wait) decision);
    }

    private Step maintain(ClusterView.Serving cluster) {
        Scale scale = volumes.scale();
        state.recordServing(cluster.position(), cluster.idsIn(scale), now);
        rule().toAdmit().forEach(state::admit);

        List<ClusterView.Member> leaving = rule().toRemove(cluster);
        List<String> voters = cluster.voters();
        int ready = volumes.where(pod -> pod.isAvailable() && voters.contains(pod.name()))
                .size();
        int spare = ready - (voters.size() / 2 + 1);
        List<String> joining = new ArrayList<>(scale.pods());
        joining.removeIf(pod ->
                scale.isVoter(pod) ? voters.contains(pod) : state.members().containsKey(pod));
        String status = "%d of %d voters are ready, so ".formatted(ready, voters.size())
                + (spare > 0 ? spare + " may fail" : "one more failure loses the majority")
                + listed("; joining: ", joining)
                + listed(
                        "; leaving: ",
                        leaving.stream().map(ClusterView.Member::pod).toList());

        List<String> warnings = new ArrayList<>(rule().refusals());
        if (state.hasHistory() && cluster.position().revision() < state.latestRevision()) {
            warnings.add("the revision has gone back from " + state.latestRevision());
        }
        Step step = new Step(spare > 0 ? Condition.HEALTHY : Condition.FRAGILE, status);
        if (!warnings.isEmpty()) {
            step = askOperator(status + "; " + String.join("; ", warnings));
        }
        return new Step(
                step.condition(),
                step.status(),
                rule().toRestart(),
                leaving.stream().findFirst());
    }

    private Step await(ClusterRule.Wait reason) {
        return switch (reason) {
            case SCALED_TO_ZERO -> new Step(Condition.STOPPED, "the cluster is scaled to zero, and keeps its members");
            case WITHDRAWN -> askOperator("the order was withdrawn");
            case DATA_ASIDE -> askOperator("data lie aside that the backup may lack");
            case DATA_REFUSED -> askOperator("no majority answers; " + String.join("; ", rule().refusals()));
            case FIRST_REPORTS -> new Step(Condition.FOUNDING, "no cluster serves yet" + awaitedPods());
            case FOUNDER_STARTING -> new Step(Condition.FOUNDING, "the cluster begins" + awaitedPods());
            case ONLY_JOINERS_LEFT -> unavailable().restarting(rule().joiners());
            case DATA_MAY_RETURN -> unavailable();
        };
    }

    private Step advance(Bootstrap bootstrap) {
        ClusterRule.Progress progress = rule().progress(bootstrap);
        if (progress instanceof ClusterRule.Stopping stopping) {
            state.setStopping(stopping.pods());
            String status =
                    bootstrap.describe() + listed(", once these pods have stopped: ", Pod.names(stopping.pods()));
            return new Step(Condition.RECOVERING, status)
                    .restarting(volumes.where(pod -> stopping.pods().contains(pod) && !pod.isDeleted()));
        }
        state.setStopping(List.of());
        if (progress instanceof ClusterRule.Done done) {
            state.completeBootstrap(bootstrap, done.founder().uid(), now);
            return new Step(Condition.FOUNDING, "the cluster begins; waiting for " + bootstrap.founder());
        } else if (progress instanceof ClusterRule.Failed failed) {
            state.setProblem(failed.problem(), failed.founder().uid(), now);
        } else if (progress == Pending.MAY_FORCE) {
            state.permitForcing(bootstrap.founder());
            state.clearProblem();
        } else if (progress == Pending.AT_WORK) {
            state.clearProblem();
        }

        List<Pod> founder = volumes.where(pod -> pod.name().equals(bootstrap.founder()) && !pod.isDeleted());
        if (!state.problem().isEmpty()) {
            // Only a new pod gets a corrected spec or variable, and no rollout reaches a founder that is not ready.
            return askOperator(bootstrap.describe() + ", but " + state.problem())
                    .restarting(founder.stream()
                            .filter(pod -> state.hasFailedBefore(pod, now.minus(FOUNDER_PATIENCE)))
                            .toList());
        }
        return new Step(
                state.hasRun() ? Condition.RECOVERING : Condition.FOUNDING,
                bootstrap.describe()
                        + (founder.stream().anyMatch(Pod::isPreparing) ? "" : ", once its pod runs")
                        + (bootstrap.isAutomatic() ? awaitedPods() : ""));
    }

    private Step unavailable() {
        List<String> absent = state.members().keySet().stream()
                .filter(volumes.scale()::isScaledAway)
                .toList();
        return new Step(
                Condition.UNAVAILABLE,
                "no majority answers"
                        + listed("; without data: ", Pod.names(volumes.where(rule()::isEmpty)))
                        + listed("; scale up again for the members ", absent)
                        + "; if the data are lost for good, see " + volumes.command("recover"));
    }

    private Step askOperator(String status) {
        return new Step(Condition.WAITING, status + "; to decide, see " + volumes.command("recover"));
    }

    private String awaitedPods() {
        return listed("; waiting for ", rule().withData());
    }

    private ClusterRule rule() {
        return new ClusterRule(state, volumes, backup);
    }

    private static String listed(String lead, List<String> names) {
        return names.isEmpty() ? "" : lead + String.join(", ", names);
    }
}
