package dev.akkad.tools.kubernetes;

import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;

/** {@code akkadctl kubernetes withdraw} and {@code dismiss}: what an operator decides, short of a recovery. */
public final class Decisions {
    private Decisions() {}

    public static void withdraw(Session session) throws Failure, IOException {
        session.requireWords(0, "kubernetes withdraw takes no argument");
        Release.ofThisPod().update(Decisions::withdrawFrom);
        session.println("The order is withdrawn. Members that have current data start again.");
    }

    static void withdrawFrom(ClusterState state) throws Failure {
        if (state.bootstrap().isEmpty()) {
            throw Failure.error("there is no order, or it has been carried out");
        }
        if (state.forcing().isPresent()) {
            throw Failure.error(
                            state.forcing().get() + " may have been forced already, and would serve beside the others")
                    .withHint("akkadctl: recover from another pod, or from the backup");
        }
        state.withdrawBootstrap();
    }

    public static void dismiss(Session session) throws Failure, IOException {
        session.requireWords(1, "kubernetes dismiss expects one argument: a pod");
        Release release = Release.ofThisPod();
        Volumes volumes = release.volumes();
        String name = session.word(0);
        Pod pod = volumes.pod(name).orElseThrow(() -> Failure.arguments("there is no pod " + name));
        DataDirectory data = volumes.waiting(pod)
                .flatMap(Report::inPlace)
                .orElseThrow(() -> Failure.error(name + " does not wait with data"));
        if (release.peers().around(name, 0) != Peers.Presence.SERVING) {
            throw Failure.error("no majority serves, so choose with kubernetes recover");
        }
        String plan =
                name + " is to keep its data aside, and join the serving cluster. It has " + data.describe() + ".";
        if (session.flags().isSet("yes")) {
            release.update(state -> {
                state.dismiss(data);
                state.admit(pod);
            });
        }
        session.println(plan + (session.flags().isSet("yes") ? "" : "\nNothing was changed; to do it, add --yes"));
    }
}
