package dev.akkad.sim.world;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.ResponseBudget;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.workload.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks that a live process answers every request in time, and that a fault explains each time-out. */
final class Answers {
    private static final long POLL_MILLIS = 500;
    private static final Duration SLACK = Duration.ofSeconds(1);

    /** Election time-outs after which there is normally a leader again. */
    private static final int ELECTIONS = 2;

    /** A read that is still unanswered this long after a later read was answered counts as lost. */
    private static final long OVERTAKEN_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final Set<EtcdError> TIME_OUTS = Set.of(
            EtcdError.TIMEOUT,
            EtcdError.TIMEOUT_LEADER_FAIL,
            EtcdError.DEADLINE_EXCEEDED,
            EtcdError.LEADER_CHANGED,
            EtcdError.NO_LEADER);

    /** A request that reached a process. */
    private static final class Received {
        private final SimMember member;
        private final Host host;
        private final @Nullable Request request;
        private final long atNanos;
        private final long timeoutNanos;

        /** When its process was last paused or slow. */
        private long runsSinceNanos;

        /** When a later read was first answered; 0 if none was. */
        private long overtakenNanos;

        private Received(SimMember member, @Nullable Request request, long atNanos) {
            this.member = member;
            this.host = member.host();
            this.request = request;
            this.atNanos = atNanos;
            // A request may wait one time-out for a whole state; its own begins then.
            this.timeoutNanos =
                    member.answersWithin(SLACK) * (member.node().startup().isWhole() ? 1 : 2);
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
    private final List<Received> waiting = new ArrayList<>();

    Answers(World world) {
        this.world = world;
        this.strictness = world.options().of(Setting.ANSWERS);
    }

    /**
     * Records that a request reached a running member.
     *
     * @return the callback that checks the member's answer
     */
    Consumer<Outcome> received(SimMember member, Question question) {
        Received received =
                new Received(member, question instanceof Question.Submit submit ? submit.request() : null, now());
        waiting.add(received);
        return outcome -> answered(received, outcome);
    }

    void start() {
        waiting.removeIf(received -> !received.host.isAlive());
        for (Received received : waiting) {
            if (received.host.isPaused()
                    || received.host.costNanos() > 0
                    || received.host.isBusyAt(now())
                    || awaitsHeldDeletions(received)) {
                received.runsSinceNanos = now();
            } else if (now() - received.runsSinceNanos > received.timeoutNanos) {
                report(received, "is not answered");
            }
        }
        world.laterMillis(POLL_MILLIS, this::start);
    }

    /** As in etcd, no time-out covers the deletions of a physical compaction, which need the applying thread. */
    private boolean awaitsHeldDeletions(Received received) {
        return received.request instanceof Request.Compact compact
                && compact.physical()
                && received.host.freeAt(SimMember.KEYSPACE_DISPATCHER, now()) > now();
    }

    private void answered(Received received, Outcome outcome) {
        waiting.remove(received);
        if (outcome instanceof Outcome.Refused refusal) {
            if (TIME_OUTS.contains(refusal.error()) && !mayTimeOut(received)) {
                report(received, "ends with \"" + refusal.error().text() + "\", which no fault explains");
            }
        } else if (received.isLinearizableRead()) {
            overtakeOlder(received);
        } else if (received.isWrite() && outcome instanceof Outcome.Done done) {
            world.bounds().checkAnswer(received.member.name(), ResponseBudget.bytes(done.response()));
        }
    }

    private void overtakeOlder(Received read) {
        for (Received other : waiting) {
            if (other.host == read.host
                    && other.isLinearizableRead()
                    && other.atNanos < read.atNanos
                    && other.overtakenNanos == 0) {
                other.overtakenNanos = now();
            }
        }
    }

    private boolean mayTimeOut(Received received) {
        if (strictness > 1) {
            return false;
        }
        if (world.options().of(Setting.LOSS_PERMILLE) > 0 && received.atNanos <= world.calmSinceNanos()) {
            return true;
        }
        long id = received.member.id();
        long quietSince = Math.max(
                world.disturbances().majoritySinceNanos(id),
                world.disturbances().cutFromLeaderNanos(id));
        quietSince = Math.max(quietSince, world.disturbances().electionDelayedNanos());
        if (received.overtakenNanos > 0 && now() - Math.max(received.overtakenNanos, quietSince) > OVERTAKEN_NANOS) {
            return false;
        }
        if (!(received.request instanceof Request.Range)) {
            // These depend on the leader alone: a write that may have reached it is not retried, and only its state
            // machine can tell that a lease is unknown.
            quietSince = Math.max(quietSince, world.disturbances().lastNanos());
        }
        return received.atNanos - quietSince <= world.electionTimeout().toNanos() * ELECTIONS
                // A snapshot does not carry the results of the writes that it covers.
                || received.isWrite() && received.member.hasAdoptedSince(received.atNanos);
    }

    private void report(Received received, String what) {
        if (strictness > 0) {
            String kind = received.request == null
                    ? "call"
                    : received.request.getClass().getSimpleName();
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "a %s that reached %s at %d ms %s%s"
                                    .formatted(
                                            kind,
                                            received.member.name(),
                                            TimeUnit.NANOSECONDS.toMillis(received.atNanos),
                                            what,
                                            world.states()));
        }
    }

    private long now() {
        return world.loop().nowNanos();
    }
}
