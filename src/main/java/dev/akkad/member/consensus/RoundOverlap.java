package dev.akkad.member.consensus;

import dev.akkad.member.peer.state.Distances;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Lets a distant leader's heartbeat rounds overlap, so that a read does not wait for the round before its own. They
 * begin at a steady pace, because a limit on their number would let them bunch.
 */
final class RoundOverlap {
    static final Duration GAP = Duration.ofMillis(1);

    private final Clock clock;
    private final Distances distances;
    private long lastNanos;

    RoundOverlap(Clock clock, Distances distances) {
        this.clock = clock;
        this.distances = distances;
        this.lastNanos = clock.monotonicNanos();
    }

    /** Whether reads wait for a round that will begin within {@link #GAP}. */
    boolean isAwaited(Raft raft) {
        return distances.isMajorityDistant() && raft.needsRound();
    }

    /** Call once per turn; null = no round is due. */
    @Nullable
    Input next(Raft raft) {
        if (!isAwaited(raft) || clock.monotonicNanos() - lastNanos < GAP.toNanos()) {
            return null;
        }
        lastNanos = clock.monotonicNanos();
        return Input.BeginRound.INSTANCE;
    }
}
