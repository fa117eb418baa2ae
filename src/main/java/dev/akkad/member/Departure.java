package dev.akkad.member;

import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.GuardianCommand.Fatal;
import dev.akkad.member.runtime.supervision.ExitReason;
import java.time.Duration;
import java.util.Optional;

/** Decides when a member that was removed exits. For the guardian's thread. */
final class Departure {
    private static final int EXIT_DELAYS_MAX = 9;
    private static final Duration EXIT_DELAY_MIN = Duration.ofSeconds(1);

    /** Timer of a removed member: exit now, or wait up to {@code left} more times. */
    record Leave(int left) implements GuardianCommand.Internal {}

    private final MemberEnvironment env;
    private final MutableRaftState raftState;
    private final MachineState machineState;
    private final ActorContext<GuardianCommand> guardian;

    private boolean isLeaving;
    private boolean othersKnow;

    Departure(MemberContext member, ActorContext<GuardianCommand> guardian) {
        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.guardian = guardian;
    }

    /**
     * Schedules the exit of a removed member. As in etcd it is delayed: the others may need this member to learn that
     * the removal is committed, and a client that requested the removal here is answered only when the entry is
     * applied, which may be after a peer has reported it.
     */
    void leave(boolean isKnownToOthers) {
        othersKnow = othersKnow || isKnownToOthers;
        if (!isLeaving) {
            isLeaving = true;
            raftState.markRemoved();
            leaveLater(EXIT_DELAYS_MAX);
        }
    }

    /**
     * A removed member may be the only one that knows its removal is committed. It keeps running until a majority of
     * the others knows too, and for one more interval.
     */
    Optional<Fatal> onLeave(Leave leave) {
        boolean isNeeded = raftState.leads() || !othersKnow;
        othersKnow = othersKnow || raftState.isChangeConfirmed();
        if (isNeeded && leave.left() > 0) {
            leaveLater(leave.left() - 1);
            return Optional.empty();
        }
        ExitReason why = mayBeReplaced() ? ExitReason.REPLACED : ExitReason.REMOVED;
        return Optional.of(new Fatal(why, ExitReason.REMOVAL, null));
    }

    /** A member that has only been told of its removal does not know who asked for it. */
    private boolean mayBeReplaced() {
        var machine = machineState.opened();
        long self = env.settings().memberId();
        boolean isByOperator = machine != null
                && machine.removedMembers().contains(self)
                && !machine.meta().replaced().containsKey(self);
        return env.settings().autopilot().enabled() && !isByOperator;
    }

    private void leaveLater(int left) {
        Duration election = env.settings().timing().electionTimeout();
        Duration delay = election.compareTo(EXIT_DELAY_MIN) > 0 ? election : EXIT_DELAY_MIN;
        guardian.scheduleOnce(delay, guardian.getSelf(), new Leave(left));
    }
}
