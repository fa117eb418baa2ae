package dev.akkad.member.meter;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The unplanned changes of leader that this member has witnessed. A learner, or a voter that was away, cannot tell an
 * election from a transfer, and counts neither. Times are monotonic. Thread-safe.
 */
public final class Elections {
    private static final long WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final int KEPT_MAX = 500;

    /** @param cause what held this member up before it; empty = nothing */
    public record Election(long atMillis, long leader, String cause) {}

    private final Deque<Election> recent = new ArrayDeque<>();
    private long unplannedTerm;
    private long leaderTerm;
    private OptionalLong leaderLostMillis = OptionalLong.empty();

    /** No operator, priority or shutdown has asked for the election of this term. */
    public synchronized void unplanned(long term) {
        unplannedTerm = Math.max(unplannedTerm, term);
    }

    /** @param leader 0 = none */
    public synchronized void leaderChanged(long leader, long term, long nowMillis, Supplier<String> cause) {
        if (leader == 0) {
            leaderLostMillis = OptionalLong.of(nowMillis);
            return;
        }
        if (term == unplannedTerm && leaderTerm != 0 && term != leaderTerm) {
            if (recent.size() == KEPT_MAX) {
                recent.remove();
            }
            recent.add(new Election(nowMillis, leader, cause.get()));
        }
        leaderTerm = term;
        leaderLostMillis = OptionalLong.empty();
    }

    /** 0 while a leader is known. */
    public synchronized long leaderlessMillis(long startedMillis, long nowMillis) {
        return nowMillis - (leaderTerm == 0 ? startedMillis : leaderLostMillis.orElse(nowMillis));
    }

    /** Those of the last ten minutes, oldest first. */
    public synchronized List<Election> recent(long nowMillis) {
        while (!recent.isEmpty() && nowMillis - recent.element().atMillis() > WINDOW_MILLIS) {
            recent.remove();
        }
        return List.copyOf(recent);
    }
}
