package dev.akkad.member.consensus;

import dev.akkad.member.peer.state.Connections;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RoleName;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the wait for a leader after a start. A single voter campaigns at once. With
 * {@code --initial-election-tick-advance}, a member that meets two peers within five seconds and still knows no leader
 * skips an election timeout but for two heartbeats, as in etcd: a leader that exists is heard in that time.
 */
final class FirstElection {
    private final Clock clock;
    private final MemberSettings.Timing timing;
    private final Connections connections;
    private final long startedMillis;
    private boolean hasTicked;
    private boolean isAwaitingPeers;

    FirstElection(MemberEnvironment env, Connections connections) {
        this.clock = env.clock();
        this.timing = env.settings().timing();
        this.connections = connections;
        this.startedMillis = clock.monotonicMillis();
        this.isAwaitingPeers = timing.tickAdvance();
    }

    /** Whether {@link #next} should be called once a heartbeat. */
    boolean isAwaitingPeers() {
        return isAwaitingPeers;
    }

    /** Call when the timer has fired. @return what hastens the election now; null = nothing */
    @Nullable
    Input next(Raft raft) {
        boolean isFirst = !hasTicked;
        hasTicked = true;
        if (isFirst && raft.membership().voters().equals(Set.of(raft.id()))) {
            return Input.Campaign.INSTANCE;
        }
        long now = clock.monotonicMillis();
        isAwaitingPeers &= raft.leader() == 0 && now - startedMillis <= Connections.MEETING_MILLIS;
        if (!isAwaitingPeers || connectedPeers(raft, now) < 2) {
            return null;
        }
        isAwaitingPeers = false;
        return new Input.AdvanceElection(Math.max(0, timing.electionTicks() - 2 * timing.heartbeatTicks()));
    }

    /** A campaign on request; null while a leader is known, or votes for this member may be on their way. */
    static @Nullable Input campaign(Raft raft) {
        return raft.leader() == 0 && raft.role() != RoleName.CANDIDATE ? Input.Campaign.INSTANCE : null;
    }

    private long connectedPeers(Raft raft, long nowMillis) {
        return raft.membership().all().stream()
                .filter(id -> id != raft.id() && connections.isConnected(id, nowMillis))
                .count();
    }
}
