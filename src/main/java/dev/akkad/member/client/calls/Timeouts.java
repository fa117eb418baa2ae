package dev.akkad.member.client.calls;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.auth.VerifiedPasswords;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Fails requests that have timed out, frees what they hold, and forgets expired passwords. A separate actor, because
 * time-outs matter most when the other actors are waiting for a disk.
 */
public final class Timeouts {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Shorter than any request timeout, so a request that arrives during this sleep still fails on time. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    enum Check {
        INSTANCE
    }

    private Timeouts() {}

    public static Behavior<Check> create(
            MemberEnvironment env, RaftState raftState, InFlight inFlight, VerifiedPasswords passwords) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Check.INSTANCE, Duration.ZERO);
            return Behaviors.receiveMessage(check -> {
                refuseOverdue(env, raftState, inFlight);
                passwords.forgetExpired();
                timers.startSingleTimer(Check.INSTANCE, inFlight.pending.size() == 0 ? IDLE_INTERVAL : INTERVAL);
                return Behaviors.same();
            });
        });
    }

    static void refuseOverdue(MemberEnvironment env, RaftState raftState, InFlight inFlight) {
        PendingRequests pending = inFlight.pending;
        long timeout = env.settings().timing().requestTimeout().toMillis();
        List<PendingRequests.Kind> expired =
                pending.expire(env.clock().monotonicMillis() - timeout, waiting -> reason(env, raftState, waiting));
        for (int failed = Collections.frequency(expired, PendingRequests.Kind.PROPOSAL) + pending.takeGivenUp();
                failed > 0;
                failed--) {
            env.meters().raft().proposalsFailed.increment();
        }
        // Without a leader nothing drains these queues.
        inFlight.proposals.keepOnly(proposal -> pending.isWaiting(proposal.id()));
        inFlight.reads.keepOnly(read -> pending.isWaiting(read.id()));
        inFlight.confirmedReads.keepOnly(pending::isWaiting);
    }

    /** The error that etcd returns for a request that timed out in this way. */
    static EtcdError reason(MemberEnvironment env, RaftState raftState, PendingRequests.Waiting waiting) {
        RaftView view = raftState.view();
        long beforeElection = view.leaderSinceMillis() - waiting.startedMillis();
        long electionMillis = env.settings().timing().electionTimeout().toMillis();
        boolean crossedElection = beforeElection > 0 && beforeElection < 2 * electionMillis;
        return switch (waiting.kind()) {
            case LEASE -> view.leader() == 0 ? EtcdError.NO_LEADER : EtcdError.TIMEOUT;
            case OPENING -> EtcdError.TIMEOUT;
            case TRANSFER -> EtcdError.TIMEOUT_LEADER_TRANSFER;
            case READ -> crossedElection ? EtcdError.LEADER_CHANGED : EtcdError.TIMEOUT;
            case PROPOSAL -> {
                if (view.leader() == 0 && !waiting.handedOver()) {
                    yield EtcdError.DEADLINE_EXCEEDED;
                }
                yield crossedElection ? EtcdError.TIMEOUT_LEADER_FAIL : EtcdError.TIMEOUT;
            }
        };
    }
}
