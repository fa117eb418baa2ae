package dev.akkad.kubernetes;

import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.parser.Values;
import dev.akkad.cli.session.Session;
import dev.akkad.client.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** {@code akkadctl kubernetes recover}: an operator's {@link Order}. */
public final class Recovery {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Each is five seconds long, so that an election or one silent member does not pass for a lost majority. */
    private static final int LOOKS = 3;

    private Recovery() {}

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "kubernetes recover expects one argument: a surviving pod, backup or empty");
        Release release = Release.ofThisPod();
        Release.Stored stored = release.read();
        List<Pod> pods = release.pods();
        Order order = order(session.word(0), session.flags(), stored.state(), release.scale(), pods);
        if (stored.state().order().isEmpty() && pods.stream().anyMatch(Pod::isRunning)) {
            requireNoMajority(new Members(session.newClient(session.client().copy())));
            requireNoneReady(release.pods());
        }

        String plan =
                order.describe() + ". All members stop first; the others then keep their data aside, and join it.";
        if (!session.flags().isSet("yes")) {
            session.io().out().println(plan + "\nNothing was changed; to do it, add --yes");
            return;
        }
        long epoch = stored.state().epoch();
        boolean isPlaced = release.update(state -> {
            if (state.epoch() == epoch) {
                state.place(order);
            }
            return state.epoch() == epoch;
        });
        if (!isPlaced) {
            throw new Failure(Failure.ERROR, "the cluster was recovered just now; nothing was changed");
        }
        session.io().out().println(plan);
        session.flush();
        await(order, release, session);
    }

    static Order order(String word, Values flags, ClusterState state, Scale scale, List<Pod> pods) throws Failure {
        if (scale.voters() == 0) {
            throw new Failure(Failure.ERROR, "the cluster is scaled to zero");
        }
        long epoch = state.nextEpoch(Instant.now());
        // A pod whose node is gone would never begin. It may still seem to run, but will hardly have just reported.
        String first = pods.stream()
                .filter(pod -> scale.voterPods().contains(pod.name()) && !pod.isDeleted())
                .filter(pod -> pod.isPreparing() || pod.isRunning())
                .min(Comparator.comparing((Pod pod) -> !state.isEmpty(pod.name(), pod.uid()))
                        .thenComparing(Pod::name))
                .map(Pod::name)
                .orElse(scale.voterPods().get(0));
        if (word.equals(Order.Source.BACKUP.word())) {
            return new Order(epoch, first, Order.Source.BACKUP, false, flags.number("generation"), flags.number("rev"));
        } else if (flags.isGiven("generation") || flags.isGiven("rev")) {
            throw Failure.arguments("--generation and --rev are for a recovery from the backup");
        } else if (word.equals(Order.Source.EMPTY.word())) {
            return new Order(epoch, first, Order.Source.EMPTY, false, 0, 0);
        } else if (!scale.voterPods().contains(word)) {
            throw Failure.arguments(
                    word + " is neither backup, empty nor one of " + String.join(", ", scale.voterPods()));
        } else if (pods.stream().anyMatch(pod -> pod.name().equals(word) && state.isEmpty(word, pod.uid()))) {
            throw new Failure(Failure.ERROR, word + " has no data");
        }
        return new Order(epoch, word, Order.Source.SURVIVOR, false, 0, 0);
    }

    private static void requireNoMajority(Members members) throws Failure, InterruptedException {
        for (int i = 0; i < LOOKS; i++) {
            ClusterView view = members.look();
            if (view instanceof ClusterView.Serving) {
                throw new Failure(Failure.ERROR, "the cluster has a majority, and needs no recovery");
            } else if (view instanceof ClusterView.Refusing refusing) {
                throw new Failure(
                        Failure.ERROR, "cannot tell whether the cluster has a majority: " + refusing.reason());
            }
        }
    }

    /** The members' own word, in case this pod cannot reach them. */
    private static void requireNoneReady(List<Pod> pods) throws Failure {
        for (Pod pod : pods) {
            if (pod.isReady() && !pod.isDeleted()) {
                throw new Failure(Failure.ERROR, pod.name() + " is ready, so the cluster seems to have a majority")
                        .withHint("akkadctl: a member stays ready for half a minute after it has lost the majority");
            }
        }
    }

    private static void await(Order order, Release release, Session session)
            throws Failure, IOException, InterruptedException {
        PodLog log = new PodLog(session.io());
        Deadline deadline = Deadline.after(session.flags().duration("timeout"));
        while (!deadline.isOver()) {
            Deadline.after(PAUSE).await();
            ClusterState state = release.read().state();
            if (state.epoch() == order.epoch() && !state.members().isEmpty()) {
                session.io().out().println("The cluster serves again: " + state.status());
                return;
            } else if (!state.problem().isEmpty()) {
                throw new Failure(Failure.ERROR, order.describe() + ", but " + state.problem())
                        .withHint("akkadctl: the members wait until that is mended, or until you recover otherwise");
            } else if (state.epoch() != order.epoch()
                    && state.order().filter(order::equals).isEmpty()) {
                throw new Failure(Failure.ERROR, "another recovery has replaced this one");
            }
            log.say(state.status());
        }
        throw new Failure(Failure.ERROR, "the controller has not seen the cluster serve yet; the recovery goes on");
    }
}
