package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.Raft;
import dev.akkad.raft.WitnessState;

/**
 * Publishes the core's state to the other actors, and tells the guardian of each change of term, leader or confirmed
 * membership. Leases, timeouts and the exit of a removed member depend on both.
 */
final class RaftViewPublisher {
    private final MemberEnvironment env;
    private final MutableRaftState raftState;
    private final MachineState machineState;
    private final ActorRef<GuardianCommand> guardian;
    private final LeadershipLog log;
    private boolean established;
    private boolean hasHadWitness;
    // Term and last CONFIG index at the last check. A confirmed change stays confirmed until one of them changes.
    private long changeTerm;
    private long changeIndex;

    RaftViewPublisher(RaftMember.Shared shared, ActorRef<GuardianCommand> guardian, LeadershipLog log) {
        this.env = shared.env();
        this.raftState = shared.raftState();
        this.machineState = shared.machineState();
        this.guardian = guardian;
        this.log = log;
    }

    /** Call before feeding the state machine: code that reacts to an applied entry reads what is published here. */
    void publishBeforeApply(Raft raft) {
        raftState.publishRecoveryIndex(raft.recoveryIndex());
        raftState.publishJournaledIndex(raft.journaled());
        env.meters().raft().aheadOfDisk.lazySet(raft.runsAhead() ? raft.released() - raft.journaled() : 0);
        publishConfirmedChange(raft);
        publishPromotion(raft);
        publishPair(raft);
    }

    void publishPair(Raft raft) {
        WitnessState witness = raft.membership().witness();
        if (witness.exists() && !hasHadWitness) {
            hasHadWitness = true;
            guardian.tell(GuardianCommand.WitnessRecorded.INSTANCE);
        }
        if (hasHadWitness) {
            boolean awaitsConfirmation = witness.absent() == 0 && !raftState.isChangeConfirmed();
            raftState.publishPair(
                    witness, raft.awaitsStartCheck(), awaitsConfirmation ? raftState.rejoining() : witness.absent());
        }
    }

    /** Until the last voter change is confirmed, a removed member keeps running and its messages are accepted. */
    private void publishConfirmedChange(Raft raft) {
        boolean isSame = raft.term() == changeTerm && raft.lastConfigIndex() == changeIndex;
        if (isSame && raftState.isChangeConfirmed()) {
            return;
        }
        changeTerm = raft.term();
        changeIndex = raft.lastConfigIndex();
        boolean isConfirmed = raft.isChangeConfirmed();
        if (raftState.isChangeConfirmed() != isConfirmed) {
            raftState.publishChangeConfirmed(isConfirmed);
            guardian.tell(GuardianCommand.MembersChanged.INSTANCE);
        }
    }

    /** A call that waits for this member's promotion looks at the view as soon as the entry is applied. */
    private void publishPromotion(Raft raft) {
        RaftView old = raftState.view();
        if (old.learner() && !raft.membership().isAddedLearner(raft.id())) {
            raftState.publishView(new RaftView(
                    old.term(), old.leader(), old.committed(), old.leaderChanges(), old.leaderSinceMillis(), false));
        }
    }

    /**
     * Publishes the view and the end of the log.
     *
     * @return whether a new leader became known
     */
    boolean publish(Raft raft) {
        raftState.publishTail(raftState.tail().next(raft));
        boolean isWaiting = raft.leader() == raft.id() && raft.lastIndex() > raft.committed();
        raftState.stall().observe(isWaiting, raft.committed(), env.clock().monotonicMillis());
        RaftView old = raftState.view();
        boolean learner = raft.membership().isAddedLearner(raft.id());
        boolean changed = old.leader() != raft.leader();
        boolean wasEstablished = established;
        established = isEstablished(raft);
        if (established != wasEstablished && !changed) {
            guardian.tell(new GuardianCommand.LeadershipChanged(raft.term(), raft.leader(), established));
        }
        if (!changed && old.term() == raft.term() && old.committed() == raft.committed() && old.learner() == learner) {
            return false;
        }
        boolean found = changed && raft.leader() != 0;
        raftState.publishView(new RaftView(
                raft.term(),
                raft.leader(),
                raft.committed(),
                old.leaderChanges() + (found ? 1 : 0),
                found ? env.clock().monotonicMillis() : old.leaderSinceMillis(),
                learner));
        if (changed || old.term() != raft.term()) {
            guardian.tell(new GuardianCommand.LeadershipChanged(raft.term(), raft.leader(), established));
        }
        if (changed) {
            log.leaderChanged(raft, old.leader());
        }
        return found;
    }

    /** For the playground and for traces. */
    void publishElectionTimer(Raft raft, TickCounter ticker) {
        int ticks = raft.ticksUntilElection();
        env.meters().raft().electionDueNanos.lazySet(ticks > 0 ? ticker.nanosAfter(ticks) : RaftMeters.NO_ELECTION);
    }

    /** A leader knows all that is committed only once an entry of its own term is applied here (thesis 3.6.2). */
    private boolean isEstablished(Raft raft) {
        long applied = machineState.appliedIndex();
        return raft.leader() == raft.id()
                && applied >= raft.firstIndex() - 1
                && applied <= raft.lastIndex()
                && raft.termAt(applied) == raft.term();
    }
}
