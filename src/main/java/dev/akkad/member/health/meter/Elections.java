package dev.akkad.member.health.meter;

import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The unplanned changes of leader. A learner, or a voter that was away, cannot tell an election from a transfer, and
 * learns of it from its peers' reports. Times are monotonic. Thread-safe.
 */
public final class Elections {
    private static final long WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final int KEPT_MAX = 500;

    /** @param cause what held this member up before it; empty = nothing */
    public record Election(long atMillis, long term, String cause) {}

    private final NavigableMap<Long, Election> byTerm = new TreeMap<>();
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
            add(new Election(nowMillis, term, cause.get()));
        }
        leaderTerm = term;
        leaderLostMillis = OptionalLong.empty();
    }

    /** Without this, leaders that crash in turn would each forget the elections before their restart. */
    public synchronized void reported(long term, long atMillis) {
        if (term != 0 && !byTerm.containsKey(term)) {
            add(new Election(atMillis, term, ""));
        }
    }

    private void add(Election election) {
        byTerm.put(election.term(), election);
        if (byTerm.size() > KEPT_MAX) {
            byTerm.pollFirstEntry();
        }
    }

    /** 0 while a leader is known. */
    public synchronized long leaderlessMillis(long startedMillis, long nowMillis) {
        return nowMillis - (leaderTerm == 0 ? startedMillis : leaderLostMillis.orElse(nowMillis));
    }

    /** Those of the last ten minutes, oldest first. */
    public synchronized List<Election> recent(long nowMillis) {
        byTerm.values().removeIf(election -> nowMillis - election.atMillis() > WINDOW_MILLIS);
        return List.copyOf(byTerm.values());
    }
}
