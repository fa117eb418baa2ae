package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.meter.Pauses;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.MutableRaftState;
import dev.akkad.member.state.RaftView;
import dev.akkad.raft.Raft;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects changes of term and leader, publishes them, and logs them. */
final class LeadershipLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLog.class);

    private final MemberEnvironment env;
    private final MutableRaftState raftState;
    private final MachineState machineState;
    private final ActorRef<GuardianCommand> guardian;
    private boolean established;
    private boolean sendsHeartbeats;
    private boolean isStalled;
    private long lastTickMillis;
    private long leaderlessSinceMillis;
    // Term and last CONFIG index at the last check. A confirmed change stays confirmed until one of them changes.
    private long changeTerm;
    private long changeIndex;

    LeadershipLog(
            MemberEnvironment env,
            MutableRaftState raftState,
            MachineState machineState,
            ActorRef<GuardianCommand> guardian) {
        this.env = env;
        this.raftState = raftState;
        this.machineState = machineState;
        this.guardian = guardian;
    }

    /** Warns when a leader's tick is late: its heartbeats are then late too, and its peers may start an election. */
    void ticked(Raft raft, long nowMillis) {
        logStall(raft, nowMillis);
        MemberSettings.Timing timing = env.settings().timing();
        long expectedMillis = 2 * timing.tick().toMillis() * timing.heartbeatTicks();
        long late = nowMillis - lastTickMillis - expectedMillis;
        int peers =
                raft.membership().voters().size() + raft.membership().learners().size() - 1;
        boolean wasSending = sendsHeartbeats; // otherwise the last sleep was longer on purpose
        sendsHeartbeats = raft.leader() == raft.id() && peers > 0;
        lastTickMillis = nowMillis;
        if (!wasSending || !sendsHeartbeats || late <= 0) {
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

    private void logStall(Raft raft, long nowMillis) {
        boolean wasStalled = isStalled;
        isStalled = raftState.stall().isOwn(nowMillis);
        if (isStalled && !wasStalled) {
            LOG.atWarn()
                    .addKeyValue("commit-index", raft.committed())
                    .addKeyValue("last-index", raft.lastIndex())
                    .log("leader has committed nothing for a request timeout; no majority takes its entries");
        }
    }

    private String cause(Duration held) {
        String cause = env.meters().pauses().during(env.clock().monotonicNanos(), held.toNanos());
        return cause.isEmpty() ? "unknown, possibly CPU starvation" : cause;
    }

    /** @param to the target of the leadership transfer, 0 = none */
    void yielded(long to) {
        LOG.warn(
                "local disk is an election timeout behind a majority of the other members; {}",
                to == 0 ? "stepping down" : "transferring leadership to " + Long.toHexString(to));
    }

    void loading(long heir) {
        LOG.info("the store is still loading; transferring leadership to {}", Long.toHexString(heir));
    }

    void storeStuck(long heir) {
        LOG.warn(
                "store has made no progress for a request timeout; transferring leadership to {}",
                Long.toHexString(heir));
    }

    /**
     * Publishes whether the last voter change is confirmed; until then a removed member keeps running and its messages
     * are accepted. Call this before feeding the state machine, so that code reacting to an applied change does not see
     * the previous change's status.
     */
    void noteConfirmedChange(Raft raft) {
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

    /** Call this too before feeding the state machine: a call that waits for the promotion then looks at the view. */
    void notePromotion(Raft raft) {
        RaftView old = raftState.view();
        if (old.learner() && !raft.membership().learners().contains(raft.id())) {
            raftState.publishView(new RaftView(
                    old.term(), old.leader(), old.committed(), old.leaderChanges(), old.leaderSinceMillis(), false));
        }
    }

    private void noteLeader(long leader) {
        long now = env.clock().monotonicMillis();
        if (leader == 0) {
            leaderlessSinceMillis = now;
        } else if (leaderlessSinceMillis != 0) {
            long nanos = Duration.ofMillis(now - leaderlessSinceMillis).toNanos();
            env.meters().pauses().note(Pauses.LEADERLESS, env.clock().monotonicNanos(), nanos);
            leaderlessSinceMillis = 0;
        }
    }

    /**
     * Publishes changes of the Raft state.
     *
     * @return whether a new leader became known
     */
    boolean observe(Raft raft) {
        raftState.publishTail(raftState.tail().next(raft));
        boolean isWaiting = raft.leader() == raft.id() && raft.lastIndex() > raft.committed();
        raftState.stall().observe(isWaiting, raft.committed(), env.clock().monotonicMillis());
        RaftView old = raftState.view();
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
            noteLeader(raft.leader());
            env.meters().raft().leaderChanged(raft.leader(), raft.term());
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
        long applied = machineState.appliedIndex();
        return raft.leader() == raft.id()
                && applied >= raft.firstIndex() - 1
                && applied <= raft.lastIndex()
                && raft.termAt(applied) == raft.term();
    }
}
