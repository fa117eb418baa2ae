package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.base.Defect;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.RaftState;
import dev.akkad.member.state.RaftView;
import dev.akkad.raft.Raft;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices changes of term and leader, and publishes them. */
final class LeadershipLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLog.class);

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final ActorRef<GuardianCommand> guardian;
    private boolean established;
    private long lastTickMillis;
    private long leaderlessSinceMillis;
    // When it was last looked whether a change is confirmed: what is stays so until the log has another one.
    private long changeTerm;
    private long changeIndex;

    LeadershipLog(
            MemberEnvironment env, RaftState raftState, MachineState machineState, ActorRef<GuardianCommand> guardian) {
        this.env = env;
        this.raftState = raftState;
        this.machineState = machineState;
        this.guardian = guardian;
    }

    /** A tick came. A leader that ticks late sends late heartbeats: its peers may call an election. */
    void ticked(Raft raft, long nowMillis) {
        MemberSettings.Timing timing = env.settings().timing();
        long expectedMillis = 2 * timing.tick().toMillis() * timing.heartbeatTicks();
        long late = nowMillis - lastTickMillis - expectedMillis;
        boolean isFirst = lastTickMillis == 0;
        lastTickMillis = nowMillis;
        int peers =
                raft.membership().voters().size() + raft.membership().learners().size() - 1;
        if (isFirst || late <= 0 || raft.leader() != raft.id() || peers == 0) {
            return;
        }
        env.meters().raft().lateHeartbeats.add(peers);
        LOG.atWarn()
                .addKeyValue("heartbeat-interval", timing.tick().multipliedBy(timing.heartbeatTicks()))
                .addKeyValue("expected-duration", Duration.ofMillis(expectedMillis))
                .addKeyValue("exceeded-duration", Duration.ofMillis(late))
                .addKeyValue("cause", cause(Duration.ofMillis(expectedMillis + late)))
                .log("leader failed to send out heartbeat on time; took too long, the process was held up;"
                        + " leader is overloaded likely from slow disk");
    }

    private String cause(Duration held) {
        String cause = env.meters().pauses().during(env.clock().monotonicNanos(), held.toNanos());
        return cause.isEmpty() ? "not known: too little processor time, perhaps" : cause;
    }

    /** @param to who is asked to lead instead, 0 = nobody in particular */
    void yielded(long to) {
        LOG.warn(
                "the disk has not written for an election time-out what a majority of the others holds; {}",
                to == 0 ? "this member stops leading" : "handing over to " + Long.toHexString(to));
    }

    void storeStuck(long heir) {
        LOG.warn("the store has written nothing for a request's time-out; handing over to {}", Long.toHexString(heir));
    }

    /**
     * Who was removed stays, and is heard, until those who stay know of it. Call before the machine is given a change:
     * whoever hears of it there must not find what was so of the change before.
     */
    void noteConfirmedChange(Raft raft) {
        boolean isSame = raft.term() == changeTerm && raft.lastConfigIndex() == changeIndex;
        if (isSame && raftState.changeConfirmed) {
            return;
        }
        changeTerm = raft.term();
        changeIndex = raft.lastConfigIndex();
        boolean isConfirmed = raft.isChangeConfirmed() || Defect.REMOVED_LEAVES_EARLY.isOn();
        if (raftState.changeConfirmed != isConfirmed) {
            raftState.changeConfirmed = isConfirmed;
            guardian.tell(GuardianCommand.MembersChanged.INSTANCE);
        }
    }

    private void noteLeader(long leader) {
        long now = env.clock().monotonicMillis();
        if (leader == 0) {
            leaderlessSinceMillis = now;
        } else if (leaderlessSinceMillis != 0) {
            long nanos = Duration.ofMillis(now - leaderlessSinceMillis).toNanos();
            env.meters().pauses().note("without a leader", env.clock().monotonicNanos(), nanos);
            leaderlessSinceMillis = 0;
        }
    }

    /** Publishes what changed. @return whether a leader was found that was not known before */
    boolean observe(Raft raft) {
        RaftView old = raftState.view;
        boolean learner = raft.membership().learners().contains(raft.id());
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
        raftState.view = new RaftView(
                raft.term(),
                raft.leader(),
                raft.committed(),
                old.leaderChanges() + (found ? 1 : 0),
                found ? env.clock().monotonicMillis() : old.leaderSinceMillis(),
                learner);
        if (changed || old.term() != raft.term()) {
            guardian.tell(new GuardianCommand.LeadershipChanged(raft.term(), raft.leader(), established));
        }
        if (changed) {
            noteLeader(raft.leader());
            LOG.info(
                    "member {} at term {}: leader {} (was {}); {} leader",
                    Long.toHexString(raft.id()),
                    raft.term(),
                    Long.toHexString(raft.leader()),
                    Long.toHexString(old.leader()),
                    found ? "elected" : "lost");
        }
        return found;
    }

    /** A leader knows all that is committed only once an entry of its own term is applied here (thesis 3.6.2). */
    private boolean isEstablished(Raft raft) {
        long applied = machineState.appliedIndex;
        return raft.leader() == raft.id()
                && applied >= raft.firstIndex() - 1
                && applied <= raft.lastIndex()
                && raft.termAt(applied) == raft.term();
    }
}
