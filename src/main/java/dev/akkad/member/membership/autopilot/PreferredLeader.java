package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.state.LeaderPriorities;
import java.time.Duration;
import java.util.List;

/**
 * Makes the transfers that {@link LeaderPriorities} decides. It runs with the pings and not on {@link Autopilot},
 * because a leader without any flag must also yield.
 */
public final class PreferredLeader {
    /** Longer than the time between two checks, so that each reconnection is noticed. */
    private static final Duration CONNECTED = Duration.ofSeconds(2);

    private final RuleContext context;
    private final Steps steps;

    public PreferredLeader(RuleContext context) {
        this.context = context;
        this.steps = new Steps(context, "leader");
    }

    /** The applied index; 0 while the member loads its store, stops, lacks disk space or has an alarm. */
    public static long fitIndex(long self, MachineState machineState, InFlight inFlight) {
        Machine machine = machineState.machine();
        boolean isFit = machine != null
                && machineState.store() != null
                && !inFlight.isStopping()
                && !machineState.spaceLow()
                && machine.alarms().stream().noneMatch(alarm -> alarm.memberId() == self);
        return isFit ? machineState.appliedIndex() : 0;
    }

    /** Call once a second. */
    public void check() {
        RaftView view = context.raftState().view();
        LeaderPriorities priorities = context.peerState().priorities;
        priorities
                .check(context.nowMillis(), view.term(), view.committed(), followers())
                .ifPresent(this::yieldTo);
    }

    private List<Long> followers() {
        Machine machine = context.machine();
        if (machine == null || !context.raftState().leads()) {
            return List.of();
        }
        return MemberRecord.voters(context.raftState().asVoting(machine.members())).stream()
                .filter(id -> context.peerState().connections.isConnectedFor(id, CONNECTED, context.nowMillis()))
                .toList();
    }

    private void yieldTo(LeaderPriorities.Preferred voter) {
        String advantage = switch (voter.reason()) {
            case HIGHER_PRIORITY -> "has a higher priority";
            case NEARER_TO_MAJORITY -> "is nearer to a majority";
        };
        if (voter.isDue()) {
            steps.take(
                    "transfer leadership to member %x, which %s".formatted(voter.memberId(), advantage),
                    reply -> context.member().moveLeader(voter.memberId(), reply));
        } else {
            steps.waiting("member %x %s, and leads when it has been in sync for %s min"
                    .formatted(voter.memberId(), advantage, voter.delay().toMinutes()));
        }
    }
}
