package dev.akkad.member.consensus;

import dev.akkad.member.consensus.state.CommitStall;
import dev.akkad.member.health.meter.Elections;
import dev.akkad.member.health.meter.Pauses;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and meters what happens to leadership: elections, transfers, late heartbeats and stalled commits. */
final class LeadershipLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLog.class);

    private final MemberEnvironment env;
    private final CommitStall stall;
    private boolean sendsHeartbeats;
    private boolean isStalled;
    private boolean isWaitShared;
    private long lastTickMillis;
    private long leaderTerm;
    /** The term in which a leader has asked this member to succeed it. */
    private long offeredTerm;

    private long leaderlessSinceMillis;

    LeadershipLog(MemberEnvironment env, CommitStall stall) {
        this.env = env;
        this.stall = stall;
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
                .addKeyValue("heartbeat-interval", timing.heartbeatInterval())
                .addKeyValue("expected-duration", Duration.ofMillis(expectedMillis))
                .addKeyValue("exceeded-duration", Duration.ofMillis(late))
                .addKeyValue("cause", cause(Duration.ofMillis(expectedMillis + late)))
                .log("leader failed to send out heartbeat on time; took too long, the process was held up;"
                        + " leader is overloaded likely from slow disk");
    }

    private void logStall(Raft raft, long nowMillis) {
        boolean wasStalled = isStalled;
        isStalled = stall.isOwn(nowMillis);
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
        env.meters().raft().elections.unplanned(leaderTerm + 1);
        LOG.warn(
                "local disk is an election timeout behind a majority of the other members; {}",
                to == 0 ? "stepping down" : "transferring leadership to " + Long.toHexString(to));
    }

    void loading(long heir) {
        LOG.info("the store is still loading; transferring leadership to {}", Long.toHexString(heir));
    }

    void storeJudged(StoreLag.Decision decision) {
        if (decision instanceof StoreLag.Yield stuck) {
            env.meters().raft().elections.unplanned(leaderTerm + 1);
            LOG.warn(
                    "store has made no progress for a request timeout; transferring leadership to {}",
                    Long.toHexString(stuck.to()));
        } else if (decision == StoreLag.Stay.OTHERS_BUSY_TOO && !isWaitShared) {
            LOG.warn(
                    "store has been busy for a request timeout, as have those of the other voters; keeping leadership");
        }
        isWaitShared = decision == StoreLag.Stay.OTHERS_BUSY_TOO;
    }

    /** @param previous the leader before, 0 = none */
    void leaderChanged(Raft raft, long previous) {
        meterLeaderless(raft.leader());
        meterElection(raft);
        env.meters().raft().leaderChanged(raft.leader(), raft.term());
        LOG.info(
                "member {} at term {}: leader {} (was {}); {} leader",
                Long.toHexString(raft.id()),
                raft.term(),
                Long.toHexString(raft.leader()),
                Long.toHexString(previous),
                raft.leader() != 0 ? "elected" : "lost");
    }

    /** Tells elections from transfers. */
    void received(Message message) {
        if (message instanceof Message.TimeoutNow) {
            offered(message.term() + 1);
        } else if (message instanceof Message.VoteRequest vote && !vote.transfer()) {
            env.meters().raft().elections.unplanned(vote.term());
        }
    }

    /** Another member has asked this one to lead in that term. */
    void offered(long term) {
        offeredTerm = term;
    }

    private void meterElection(Raft raft) {
        Elections elections = env.meters().raft().elections;
        if (raft.leader() == raft.id()) {
            leaderTerm = raft.term();
            if (leaderTerm != offeredTerm) {
                elections.unplanned(leaderTerm);
            }
        }
        long before = 3 * env.settings().timing().electionTimeout().toNanos();
        elections.leaderChanged(
                raft.leader(),
                raft.term(),
                env.clock().monotonicMillis(),
                () -> env.meters().pauses().stallsDuring(env.clock().monotonicNanos(), before));
    }

    private void meterLeaderless(long leader) {
        long now = env.clock().monotonicMillis();
        if (leader == 0) {
            leaderlessSinceMillis = now;
        } else if (leaderlessSinceMillis != 0) {
            long nanos = Duration.ofMillis(now - leaderlessSinceMillis).toNanos();
            env.meters().pauses().note(Pauses.LEADERLESS, env.clock().monotonicNanos(), nanos);
            leaderlessSinceMillis = 0;
        }
    }
}
