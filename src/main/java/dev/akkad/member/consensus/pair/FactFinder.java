package dev.akkad.member.consensus.pair;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.Request;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.PairView;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Gathers the {@link Facts} from the rest of the member, and keeps their time. */
final class FactFinder {
    /** A longer gap between two views is a pause of this member, which must not make it claim first. */
    private static final double GAP_MAX = 0.5;

    private static final int APPLY_LAG_MAX = 3;

    private final PairKeeper.Shared member;
    private final MemberEnvironment env;
    private final Map<Long, Facts.Heard> reports = new TreeMap<>();
    private final Lag applying = new Lag();

    private OptionalLong viewedNanos = OptionalLong.empty();
    private double now;
    private Outage outage = Outage.AT_START;

    FactFinder(PairKeeper.Shared member) {
        this.member = member;
        this.env = member.env();
    }

    void heard(long from, PairReport report) {
        if (report.history() == member.peerState().histories.own()) {
            reports.put(from, new Facts.Heard(report, now));
            member.peerState().pair.markReturned(from);
        }
    }

    /** Call once for each view. Returns the time. */
    double advanceTo(PairView view) {
        MemberSettings.Timing timing = env.settings().timing();
        long nanos = env.clock().monotonicNanos();
        now += Math.min(
                GAP_MAX,
                (double) (nanos - viewedNanos.orElse(nanos))
                        / timing.electionTimeout().toNanos());
        viewedNanos = OptionalLong.of(nanos);
        outage = outage.after(view, now, timing.electionTicks());
        reports.keySet().removeIf(id -> !view.membership().contains(id));
        return now;
    }

    /** However old it is. */
    Optional<PairReport> lastOf(long peer) {
        return Optional.ofNullable(reports.get(peer)).map(Facts.Heard::report);
    }

    Facts facts(PairView view, WitnessFacts witness, boolean awaitsRedial) {
        Facts.Belonging belonging = belonging(view);
        PairReport own = new PairReport(
                member.peerState().histories.own(),
                view.witness().changeIndex(),
                // Until a restarted member has heard a leader, its store knows of more commits than Raft does.
                Math.max(view.committed(), member.machineState().appliedIndex()),
                view.isSoleVoter() && !view.awaitsStartCheck(),
                member.peerState().pair.isLeaving(),
                fitness(view),
                witness.claim(),
                belonging == Facts.Belonging.MEMBER
                        ? witness.reported().obstacle()
                        : Optional.of(PairStatus.Obstacle.OTHER_HISTORY),
                witness.race(),
                witness.reported().detail(),
                Optional.of(witness.sharing()),
                awaitsRedial);
        return new Facts(now, view, own, Map.copyOf(reports), belonging, witness.check(), witness.seesPeer(), outage);
    }

    private Fitness fitness(PairView view) {
        MachineState state = member.machineState();
        boolean isBehind = applying.observe(state.appliedIndex(), view.committed(), now) > APPLY_LAG_MAX;
        Machine machine = state.machine();
        if (machine == null || view.isLoading() || mayBeCorrupt(machine, view.self())) {
            return Fitness.UNFIT;
        }
        boolean lacksHeap = env.heap().plan().isNearLimit(machine.heap().bytes());
        return state.spaceLow() || lacksHeap || isBehind ? Fitness.STRAINED : Fitness.FIT;
    }

    /** Two members have no majority of hashes, so the alarm may name nobody. */
    private static boolean mayBeCorrupt(Machine machine, long self) {
        return machine.alarms().stream()
                .anyMatch(alarm -> alarm.type() == Request.AlarmType.CORRUPT
                        && (alarm.memberId() == self || alarm.memberId() == 0));
    }

    private Facts.Belonging belonging(PairView view) {
        if (member.raftState().isRemoved()) {
            return Facts.Belonging.REMOVED;
        } else if (member.peerState().pair.isForced(view.peer())) {
            return Facts.Belonging.FORCED_OUT;
        }
        return member.peerState().histories.foreign().containsKey(view.peer())
                ? Facts.Belonging.CONTESTED
                : Facts.Belonging.MEMBER;
    }
}
