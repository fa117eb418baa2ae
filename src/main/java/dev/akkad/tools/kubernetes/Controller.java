package dev.akkad.tools.kubernetes;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** {@code akkadctl kubernetes control}: observes the release, and takes the steps of {@link Reconciler}. */
public final class Controller {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration HEALTHY_PAUSE = Duration.ofSeconds(3);

    private final Release release;
    private final Members members;
    private final PodLog log;
    private final BackupAccess backup;
    private final boolean wantsAuthentication;

    /** The incarnation in which this process has found or turned authentication on. */
    private long authenticatedIncarnation = -1;

    private String published = "";

    /** The state as last stored, in case that somebody deletes it. */
    private ClusterState remembered = new ClusterState(Map.of(), "");

    private Controller(Session session) throws Failure, IOException {
        this.release = Release.ofThisPod();
        this.members = new Members(session.newClient(session.client().copy()));
        this.log = new PodLog(session.io());
        this.backup = new BackupAccess(session.flags(), log);
        this.wantsAuthentication = session.flags().isSet("enable-auth");
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(0, "kubernetes control takes no argument");
        Controller controller = new Controller(session);
        while (true) {
            boolean isAtRest = false;
            try {
                isAtRest = controller.step();
            } catch (IOException | UncheckedIOException | RpcException e) {
                controller.log.say("will try again: " + FileText.of(e));
            }
            Deadline.after(isAtRest ? HEALTHY_PAUSE : PAUSE).await();
        }
    }

    /** Returns whether there is nothing to do. */
    private boolean step() throws IOException, RpcException, InterruptedException {
        ConfigMap stored = release.read();
        if (!stored.exists()) {
            if (stored.save(remembered.recreated())) {
                log.say("created the ConfigMap " + release.name() + "-state");
            }
            return false;
        }
        ClusterState state = stored.state();
        Volumes volumes = release.volumes();
        List<Pod> pods = volumes.pods();
        boolean mayServe = state.stopping().isEmpty() && pods.stream().anyMatch(Pod::isRunning);
        ClusterView view = mayServe ? members.look() : new ClusterView.Silent("no member runs");
        Reconciler.Step step = new Reconciler(state, volumes, backup::look, Instant.now()).next(view);
        UpdateRule updates = new UpdateRule(state, volumes.scale(), pods, release.peers()::isReady);
        boolean isUpdating = pods.stream().anyMatch(pod -> pod.isOutdated() && !pod.isLost());
        boolean delaysAuthentication =
                isUpdating && wantsAuthentication && view instanceof ClusterView.Serving && isKnownToBeOpen();
        state.setStatus(step.status()
                + updates.progress()
                + (delaysAuthentication ? "; authentication is off until then" : ""));
        String choices = step.condition() == Reconciler.Condition.WAITING
                ? new Choices(volumes, state, backup.glance(), view instanceof ClusterView.Serving)
                        .text(volumes.directories(state, release.peers()::revision))
                : "";
        state.setChoices(choices);
        if (!stored.save(state)) {
            return false;
        }
        remembered = state;

        try {
            take(step);
            if (isUpdating) {
                update();
            } else if (view instanceof ClusterView.Serving) {
                // Not sooner: an upgrade that fails may be rolled back, and authentication would stay on.
                authenticate(state.incarnation());
            }
        } finally {
            publish(step.condition(), state.status());
        }
        return step.condition() == Reconciler.Condition.HEALTHY && step.remove().isEmpty() && !isUpdating;
    }

    /** Looks again, because the look at the cluster may have taken long. */
    private void update() throws IOException {
        ClusterState state = release.read().state();
        Volumes volumes = release.volumes();
        UpdateRule rule = new UpdateRule(state, volumes.scale(), volumes.pods(), release.peers()::isReady);
        if (rule.decide(release.statefulSets().isUpdatedByController()) instanceof UpdateRule.Replace next) {
            release.replace(next.pod());
            log.say("deleted the pod " + next.pod().name() + ", to update it");
        }
    }

    private boolean isKnownToBeOpen() throws InterruptedException {
        try {
            return members.lacksAuthentication();
        } catch (RpcException e) {
            return false; // only the status needs it, so the step goes on
        }
    }

    private void authenticate(long incarnation) throws RpcException, InterruptedException {
        if (wantsAuthentication && authenticatedIncarnation != incarnation) {
            if (members.enableAuthentication()) {
                log.say("turned authentication on");
            }
            authenticatedIncarnation = incarnation;
        }
    }

    private void take(Reconciler.Step step) throws IOException, RpcException, InterruptedException {
        for (Pod pod : step.restart()) {
            release.restart(pod);
            log.say("deleted the pod " + pod.name() + ", so that its volume is examined again");
        }
        if (step.remove().isPresent()) {
            ClusterView.Member member = step.remove().get();
            members.remove(member);
            log.say("removed member %x, because %s is scaled away".formatted(member.id(), member.pod()));
        }
    }

    private void publish(Reconciler.Condition condition, String status) throws IOException {
        if (!status.equals(published)) {
            published = status;
            log.say(status);
            release.publishEvent(condition, status);
        }
    }
}
