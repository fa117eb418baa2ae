package dev.akkad.sim;

import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.member.AnswerMemory;
import dev.akkad.sim.loop.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks that a process which stays up answers every request in time, and by a time-out only for a reason. */
final class Answers {
    private static final long LOOK_MILLIS = 500;
    private static final Duration SLACK = Duration.ofSeconds(1);

    /** After which there is a leader again, as a rule. */
    private static final int ELECTIONS = 2;

    /** A read that is not answered so long after a later one was forgotten. */
    private static final long OVERTAKEN_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final Set<EtcdError> TIME_OUTS = Set.of(
            EtcdError.TIMEOUT,
            EtcdError.TIMEOUT_LEADER_FAIL,
            EtcdError.DEADLINE_EXCEEDED,
            EtcdError.LEADER_CHANGED,
            EtcdError.NO_LEADER);

    /** A request that reached a process. */
    private static final class Taken {
        private final SimMember member;
        private final Host host;
        private final @Nullable Request request;
        private final long atNanos;
        private final long patienceNanos;

        /** Since when its process has run without a pause. */
        private long runsSinceNanos;

        /** When a read that came after this one was first answered, 0 = none was. */
        private long overtakenNanos;

        private Taken(SimMember member, @Nullable Request request, long atNanos) {
            this.member = member;
            this.host = member.host();
            this.request = request;
            this.atNanos = atNanos;
            // A request may wait one time-out for the store to open; its own begins then.
            this.patienceNanos =
                    member.answersWithin(SLACK) * (member.node().members().isEmpty() ? 2 : 1);
            this.runsSinceNanos = atNanos;
        }

        private boolean isLinearizableRead() {
            return request instanceof Request.Range range && !range.serializable();
        }

        private boolean isWrite() {
            return request != null && !Machine.isReadOnly(request);
        }
    }

    private final World world;
    private final long strictness;
    private final List<Taken> waiting = new ArrayList<>();

    Answers(World world) {
        this.world = world;
        this.strictness = world.options().of(Setting.ANSWERS);
    }

    /**
     * A request reaches a member that is up.
     *
     * @return to be told the member's answer
     */
    Consumer<Outcome> taken(SimMember member, Question question) {
        Taken taken = new Taken(member, question instanceof Question.Submit submit ? submit.request() : null, now());
        waiting.add(taken);
        return outcome -> answered(taken, outcome);
    }

    void start() {
        waiting.removeIf(taken -> !taken.host.isAlive());
        for (Taken taken : waiting) {
            if (taken.host.isPaused() || taken.host.costNanos() > 0 || taken.host.isBusyAt(now())) {
                taken.runsSinceNanos = now();
            } else if (now() - taken.runsSinceNanos > taken.patienceNanos) {
                complain(taken, "is not answered");
            }
        }
        world.laterMillis(LOOK_MILLIS, this::start);
    }

    private void answered(Taken taken, Outcome outcome) {
        waiting.remove(taken);
        if (outcome instanceof Outcome.Refused refusal) {
            if (TIME_OUTS.contains(refusal.error()) && !mayTimeOut(taken)) {
                complain(taken, "ends with " + refusal.error() + " for no reason");
            }
        } else if (taken.isLinearizableRead()) {
            overtakeOlder(taken);
        } else if (taken.isWrite()) {
            world.bounds().checkAnswer(taken.member.name(), AnswerMemory.bytes(outcome));
        }
    }

    private void overtakeOlder(Taken read) {
        for (Taken other : waiting) {
            if (other.host == read.host
                    && other.isLinearizableRead()
                    && other.atNanos < read.atNanos
                    && other.overtakenNanos == 0) {
                other.overtakenNanos = now();
            }
        }
    }

    private boolean mayTimeOut(Taken taken) {
        if (strictness > 1) {
            return false;
        }
        if (world.options().of(Setting.LOSS_PERMILLE) > 0 && taken.atNanos <= world.calmSinceNanos()) {
            return true;
        }
        long id = taken.member.id();
        long quietSince = Math.max(
                world.disturbances().majoritySinceNanos(id),
                world.disturbances().cutFromLeaderNanos(id));
        if (taken.overtakenNanos > 0 && now() - Math.max(taken.overtakenNanos, quietSince) > OVERTAKEN_NANOS) {
            return false;
        }
        if (!(taken.request instanceof Request.Range)) {
            // These depend on one member, the leader: a write that may have reached it is not sent again, and only its
            // machine can tell that a lease is unknown.
            quietSince = Math.max(quietSince, world.disturbances().lastNanos());
        }
        return taken.atNanos - quietSince <= world.electionTimeout().toNanos() * ELECTIONS
                // A snapshot does not tell what became of the writes in it.
                || taken.isWrite() && taken.member.hasAdoptedSince(taken.atNanos);
    }

    private void complain(Taken taken, String what) {
        if (strictness > 0) {
            String kind =
                    taken.request == null ? "other" : taken.request.getClass().getSimpleName();
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "a request (%s) that reached %s at %d ms %s: %s"
                                    .formatted(
                                            kind,
                                            taken.member.name(),
                                            TimeUnit.NANOSECONDS.toMillis(taken.atNanos),
                                            what,
                                            world.states()));
        }
    }

    private long now() {
        return world.loop().nowNanos();
    }
}
