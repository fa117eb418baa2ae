package dev.akkad.machine.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Tracks a leader's lease checkpoints within one term: which are due, and which may already be in the log.
 *
 * <p>A checkpoint is valid for the next term only. A leader therefore proposes inherited checkpoints again, and has to
 * clear only its own before it acknowledges a renewal.
 */
public final class CheckpointPlan {
    /** When each lease was last armed, renewed or checkpointed, oldest first. */
    private final Map<Long, Long> idleSince = new LinkedHashMap<>();
    /** Inherited checkpoints (seconds by lease) that still have to be proposed in this term. */
    private final TreeMap<Long, Long> carried = new TreeMap<>();
    /** Leases that may have a checkpoint in the log, with the round that last proposed one. */
    private final Map<Long, Long> proposed = new HashMap<>();

    private final Set<Long> renewedBeforeArming = new HashSet<>();
    private boolean wasArmed;
    private long round;

    /**
     * Called just before all leases are armed.
     *
     * @param inherited remaining seconds by lease, from the previous term
     * @return the inherited checkpoints that are still valid; empty on a second call, because renewals since the first
     *     call are not tracked
     */
    public Map<Long, Long> arm(Collection<Long> leases, Map<Long, Long> inherited, long nowMillis) {
        idleSince.clear();
        leases.forEach(id -> idleSince.put(id, nowMillis));
        proposed.keySet().retainAll(idleSince.keySet());
        carried.clear();
        if (!wasArmed) {
            carried.putAll(inherited);
            renewedBeforeArming.forEach(carried::remove);
            renewedBeforeArming.clear();
            wasArmed = true;
        }
        return Map.copyOf(carried);
    }

    public void granted(long id, long nowMillis) {
        if (wasArmed) {
            requeue(id, nowMillis);
        }
    }

    public void revoked(long id) {
        idleSince.remove(id);
        carried.remove(id);
        proposed.remove(id);
    }

    /** @return whether a checkpoint must be cleared before this renewal is acknowledged */
    public boolean renewed(long id, long nowMillis) {
        if (!wasArmed) {
            renewedBeforeArming.add(id);
        }
        carried.remove(id);
        requeue(id, nowMillis);
        return proposed.containsKey(id);
    }

    /**
     * Returns up to {@code max} checkpoints and marks them as proposed: first the inherited ones, then those of leases
     * that were neither renewed nor checkpointed for a whole interval.
     *
     * @param isRenewing leases to skip until the next interval
     */
    public List<Checkpoint> due(
            LeaseClock clock, long nowMillis, long intervalMillis, int max, LongPredicate isRenewing) {
        List<Checkpoint> due = new ArrayList<>();
        while (due.size() < max && !carried.isEmpty()) {
            Map.Entry<Long, Long> inherited = carried.pollFirstEntry();
            due.add(new Checkpoint(inherited.getKey(), inherited.getValue()));
        }
        while (due.size() < max && !idleSince.isEmpty()) {
            Map.Entry<Long, Long> oldest = idleSince.entrySet().iterator().next();
            if (nowMillis - oldest.getValue() < Math.max(1, intervalMillis)) {
                break;
            }
            long id = oldest.getKey();
            requeue(id, nowMillis);
            long seconds = clock.checkpointSeconds(id, nowMillis);
            if (seconds > 0 && !isRenewing.test(id)) {
                due.add(new Checkpoint(id, seconds));
            }
        }
        round++;
        due.forEach(checkpoint -> proposed.put(checkpoint.leaseId(), round));
        return due;
    }

    /** The number of calls of {@link #due} so far. */
    public long round() {
        return round;
    }

    /** Records that an applied entry cleared this lease's checkpoints up to the given {@link #round}. */
    public void cleared(long id, long upToRound) {
        proposed.computeIfPresent(id, (same, last) -> last <= upToRound ? null : last);
    }

    private void requeue(long id, long nowMillis) {
        idleSince.remove(id);
        idleSince.put(id, nowMillis);
    }
}
