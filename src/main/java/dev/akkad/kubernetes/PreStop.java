package dev.akkad.kubernetes;

import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.session.Session;
import dev.akkad.client.Deadline;
import dev.akkad.client.RpcException;
import dev.akkad.client.Rpcs.AutopilotCalls;
import dev.akkad.wire.pb.autopilotpb.HandOverRequest;
import java.io.IOException;
import java.time.Duration;

/**
 * {@code akkadctl kubernetes stop}, a member's pre-stop hook. Kubernetes stops all pods that are scaled away at once,
 * and their removal may need their votes. So such a member goes on serving until the controller has removed it.
 */
public final class PreStop {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private PreStop() {}

    /** Kubernetes shows a hook's output, as an event, only if the hook fails. */
    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(0, "kubernetes stop takes no argument");
        Release release = Release.ofThisPod();
        String pod = Release.variable("POD_NAME");
        Deadline removal = Deadline.after(session.flags().duration("timeout"));
        handOver(session);
        Deadline linger = Deadline.after(session.flags().duration("linger"));
        try {
            while (release.scale().isScaledAway(pod)
                    && release.read().state().members().containsKey(pod)) {
                if (removal.isOver()) {
                    throw new Failure(Failure.ERROR, pod + " is scaled away, but stops while it is still a member");
                }
                Deadline.after(PAUSE).await();
            }
        } finally {
            linger.await();
        }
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
