package dev.akkad.kubernetes;

import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.session.Session;
import dev.akkad.client.Deadline;
import dev.akkad.client.RpcException;
import dev.akkad.input.FileText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code akkadctl kubernetes control}: observes the release, and takes the steps of {@link Rules}. */
public final class Controller {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration HEALTHY_PAUSE = Duration.ofSeconds(3);

    private final Release release;
    private final Members members;
    private final PodLog log;
    private final boolean wantsAuthentication;

    /** The epoch in which this process has found or turned authentication on. */
    private long authenticatedEpoch = -1;

    private String published = "";

    private Controller(Session session) throws Failure, IOException {
        this.release = Release.ofThisPod();
        this.members = new Members(session.newClient(session.client().copy()));
        this.log = new PodLog(session.io());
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
        Release.Stored stored = release.read();
        ClusterState state = stored.state();
        List<Pod> pods = release.pods();
        boolean mayServe = state.order().isEmpty() && pods.stream().anyMatch(Pod::isRunning);
        ClusterView view = mayServe ? members.look() : new ClusterView.Silent("no member runs");
        Rules.Step step = new Rules(state, release.scale(), pods, Instant.now()).next(view);
        if (!stored.save()) {
            return false;
        }

        try {
            take(step);
            if (wantsAuthentication && view instanceof ClusterView.Serving && authenticatedEpoch != state.epoch()) {
                if (members.enableAuthentication()) {
                    log.say("turned authentication on");
                }
                authenticatedEpoch = state.epoch();
            }
        } finally {
            publish(step);
        }
        return step.condition() == Rules.Condition.HEALTHY && step.remove().isEmpty();
    }

    private void take(Rules.Step step) throws IOException, RpcException, InterruptedException {
        for (Pod pod : step.restart()) {
            release.delete(pod);
            log.say("deleted the pod " + pod.name() + ", so that its volume is examined again");
        }
        if (step.remove().isPresent()) {
            ClusterView.Member member = step.remove().get();
            members.remove(member);
            log.say("removed member %x, because %s is scaled away".formatted(member.id(), member.pod()));
        }
    }

    private void publish(Rules.Step step) throws IOException {
        if (!step.status().equals(published)) {
            published = step.status();
            log.say(step.status());
            release.publishEvent(step.condition(), step.status());
        }
    }
}
