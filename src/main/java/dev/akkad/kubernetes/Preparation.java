package dev.akkad.kubernetes;

import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.session.Session;
import dev.akkad.client.Deadline;
import dev.akkad.input.FileText;
import dev.akkad.member.MemberIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code akkadctl kubernetes prepare}, the init container of a member. It ends when the volume has data that may start,
 * or when a running cluster is there to be joined. The member itself never founds a cluster.
 */
public final class Preparation {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration PAUSE_AFTER_PROBLEM = Duration.ofSeconds(20);

    /** What to do after a look at the state. */
    enum Next {
        START,
        WAIT,
        SEED
    }

    private final Volume volume;
    private final String pod;
    private final String uid;
    private final PodLog log;

    Preparation(Volume volume, String pod, String uid, PodLog log) {
        this.volume = volume;
        this.pod = pod;
        this.uid = uid;
        this.log = log;
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        Release release = Release.ofThisPod();
        PodLog log = new PodLog(session.io());
        Seeding seeding = new Seeding(session, log);
        Preparation preparation =
                new Preparation(seeding.volume(), Release.variable("POD_NAME"), Release.variable("POD_UID"), log);
        while (true) {
            try {
                Release.Stored stored = release.read();
                Next next = preparation.next(stored.state());
                if (!stored.save()) {
                    continue;
                } else if (next == Next.START) {
                    return;
                } else if (next == Next.SEED) {
                    preparation.seed(release, seeding, stored.state());
                    continue;
                }
            } catch (IOException | UncheckedIOException e) {
                log.say("will try again: " + FileText.of(e));
            }
            Deadline.after(PAUSE).await();
        }
    }

    /** Changes the volume as the state requires, and reports in the state what it holds. */
    Next next(ClusterState state) throws IOException {
        volume.adoptNext(state.epoch());
        long member = volume.hasData() ? volume.memberId() : 0;
        // An operator may have emptied the directory under a running pod. Only a joiner's id is never used twice.
        if (MemberIds.isAddedByAutopilot(member)
                && member == state.members().getOrDefault(pod, 0L)
                && volume.epoch() < state.epoch()) {
            Volume.setEpoch(volume.data(), state.epoch());
        }
        if (volume.hasData() && volume.epoch() < state.epoch()) {
            // With another such member it could form a second majority.
            log.say("the cluster was recovered without these data; kept them as "
                    + volume.keepFromBefore(state.epoch()));
        } else if (member != 0 && member == state.removedMember(pod)) {
            log.say("this volume's member was removed; kept its data as " + volume.keepAsRemoved());
        }

        if (volume.hasData() && state.order().filter(Order::isAutomatic).isPresent()) {
            state.dropOrder(); // this volume has returned while the seed was still trying
        }
        Optional<Order> order = state.order();
        if (volume.hasData()) {
            state.markAsRun();
            state.withdrawReport(pod);
            if (order.isEmpty()) {
                return Next.START;
            }
        } else if (order.isEmpty() && state.isAdmitted(pod, uid)) {
            Volume.setEpoch(volume.data(), state.epoch());
            log.say("the cluster serves, so this member joins it");
            return Next.START;
        } else {
            state.reportEmpty(pod, uid);
        }

        if (order.filter(given -> given.seed().equals(pod)).isPresent()
                && state.stopping().filter(List::isEmpty).isPresent()) {
            state.clearProblem();
            return Next.SEED;
        }
        log.say((volume.hasData() ? "waiting: " : "this volume has no data; waiting: ")
                + (state.status().isEmpty() ? "the controller has not started" : state.status()));
        return Next.WAIT;
    }

    /** The order may be dropped or replaced meanwhile, and then its result is never used. */
    private void seed(Release release, Seeding seeding, ClusterState state) throws IOException, InterruptedException {
        Order order = state.order().orElseThrow();
        try {
            seeding.carryOut(order, state);
        } catch (IOException | UncheckedIOException e) {
            log.say(order.describe() + ", but " + FileText.of(e));
            ifStill(order, release, current -> current.setProblem(FileText.of(e), uid, Instant.now()));
            Deadline.after(PAUSE_AFTER_PROBLEM).await();
            return;
        }
        ifStill(order, release, current -> current.begin(order));
    }

    private static void ifStill(Order order, Release release, Consumer<ClusterState> change) throws IOException {
        release.update(current -> {
            current.order().filter(order::equals).ifPresent(same -> change.accept(current));
            return current;
        });
    }
}
