package dev.akkad.tools.kubernetes;

import dev.akkad.machine.wire.pb.autopilotpb.HandOverRequest;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AutopilotCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * {@code akkadctl kubernetes stop}, a member's pre-stop hook. Kubernetes stops all pods that are scaled away at once,
 * and their removal may need their votes. So such a member goes on serving until the controller has removed it.
 * Kubernetes also updates a pod while another is down, so a voter goes on serving until it is spare.
 */
public final class PreStop {
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Longer than an election takes. */
    private static final Duration UNREADY_MAX = Duration.ofSeconds(20);

    private PreStop() {}

    /** The kubelet logs a hook's output only if the hook fails. */
    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(0, "kubernetes stop takes no argument");
        Release release = Release.ofThisPod();
        String pod = Namespace.variable("POD_NAME");
        Deadline removal = Deadline.after(session.flags().duration("timeout"));
        boolean isUpdated =
                session.flags().isGiven("patience") && holds(release, pod, (updates, own) -> own.isOutdated());
        handOver(session);
        Deadline linger = Deadline.after(session.flags().duration("linger"));
        while (awaitsRemoval(release, pod, removal)) {
            Deadline.after(PAUSE).await();
        }
        linger.await();
        // Whoever deletes a current pod means it. But a rollback must not release one that waits.
        if (isUpdated) {
            awaitSpare(release, pod, Deadline.after(session.flags().duration("patience")));
            handOver(session);
        }
    }

    /** A failing API server must not end the hook, which may still have to wait for a spare voter. */
    private static boolean awaitsRemoval(Release release, String pod, Deadline removal) throws Failure {
        try {
            boolean awaits = release.statefulSets().scale().isScaledAway(pod)
                    && release.read().state().members().containsKey(pod);
            if (awaits && removal.isOver()) {
                throw Failure.error(pod + " is scaled away, but stops while it is still a member");
            }
            return awaits;
        } catch (IOException e) {
            return isTransient(e) && !removal.isOver();
        }
    }

    private static void awaitSpare(Release release, String pod, Deadline patience)
            throws Failure, InterruptedException {
        Deadline useless = Deadline.after(UNREADY_MAX);
        while (!useless.isOver() && holds(release, pod, (updates, own) -> !updates.isSpare(own))) {
            if (patience.isOver()) {
                throw Failure.error(pod + " stops for an update, although the majority needs it");
            }
            if (release.peers().isReady(pod)) {
                useless = Deadline.after(UNREADY_MAX);
            }
            Deadline.after(PAUSE.multipliedBy(2)).await();
        }
    }

    /** False during a recovery, and for a pod that is no longer wanted. True in doubt. */
    private static boolean holds(Release release, String pod, BiPredicate<UpdateRule, Pod> condition) {
        try {
            ClusterState state = release.read().state();
            StatefulSets sets = release.statefulSets();
            List<Pod> pods = release.voters(sets);
            UpdateRule updates = new UpdateRule(state, sets.scale(), pods, release.peers()::isReady);

            return state.bootstrap().isEmpty()
                    && pods.stream().anyMatch(own -> own.name().equals(pod) && condition.test(updates, own));
        } catch (IOException e) {
            return isTransient(e);
        }
    }

    /** A denial means that the release is gone, or is back at the role of an older chart. */
    private static boolean isTransient(IOException e) {
        return !(e instanceof ApiClient.Refusal refusal && refusal.isDenial());
    }

    private static void handOver(Session session) throws Failure, InterruptedException {
        try {
            session.client().call(AutopilotCalls.HAND_OVER, HandOverRequest.getDefaultInstance(), session.deadline());
        } catch (RpcException e) {
            // SIGTERM makes a leader hand over too, only without serving meanwhile.
            session.io().err().println("akkadctl: cannot hand over: " + e.getMessage());
        }
    }
}
