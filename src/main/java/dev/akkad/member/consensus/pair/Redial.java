package dev.akkad.member.consensus.pair;

import dev.akkad.member.health.verdict.PairStatus.Takeover;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.PairView;
import java.util.Optional;

/**
 * Measures, on the survivor, for how long clients may not have dialled the member that has returned. gRPC dials a lost
 * server ever more rarely: a pause is at most as long as all earlier ones together, and never above 144 s.
 */
final class Redial {
    static final long WAIT_MILLIS_MAX = 145_000;

    /** For the first pause, and for the time before the takeover. */
    private static final long SLACK_MILLIS = 5_000;

    private final Clock clock;
    private long takeoverIndex;

    /** By the wall clock, so that it outlasts a restart. A brief return resets no client's pause. */
    private long awaySinceMillis = Long.MAX_VALUE;

    private long untilMillis = Long.MIN_VALUE;

    Redial(Clock clock) {
        this.clock = clock;
    }

    boolean isAwaited() {
        return clock.monotonicMillis() < untilMillis;
    }

    /** Call with every view. */
    void advance(Facts facts) {
        PairView view = facts.view();
        if (view.isAbsent()) {
            untilMillis = Long.MIN_VALUE; // the peer has gone on alone, so its clients have had to find it
        }
        if (!isAwaited()) {
            awaySinceMillis = Long.MAX_VALUE;
        }
        Optional<Takeover> takeover = Takeover.decode(view.witness().note()).filter(own -> view.isSoleVoter());
        boolean isBack = takeoverIndex == view.witness().changeIndex()
                && facts.peer()
                        .filter(peer -> peer.fitness() == Fitness.FIT && peer.changeIndex() == takeoverIndex)
                        .isPresent();
        if (takeover.isPresent() && !isBack) {
            takeoverIndex = view.witness().changeIndex();
            awaySinceMillis = Math.min(awaySinceMillis, takeover.get().wallMillis());
            long awayMillis = Math.max(0, clock.wallMillis() - awaySinceMillis);
            untilMillis = clock.monotonicMillis() + Math.min(WAIT_MILLIS_MAX, awayMillis + SLACK_MILLIS);
        }
    }
}
