package dev.akkad.member.peer.state;

import dev.akkad.member.peer.codec.Candidacy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when {@code --leader-priority} moves the leader. Pure and thread-safe.
 *
 * <p>A voter must have been in sync for a minute. Every transfer doubles that wait, up to an hour, until two hours pass
 * without one; so an hour has at most five. Members pass the latest transfer on to each other, so the limit holds
 * whoever leads or restarts.
 */
public final class LeaderPriorities {
    private static final long WAIT_MILLIS_MIN = Duration.ofMinutes(1).toMillis();
    private static final long WAIT_MILLIS_MAX = Duration.ofHours(1).toMillis();
    private static final long OPERATOR_WAIT_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final long RESET_MILLIS = 2 * WAIT_MILLIS_MAX;
    /** A voter is in sync if it has applied what was committed this many checks ago. Its announcement is one old. */
    private static final int LAG_CHECKS = 3;

    /** A voter in sync that outranks the leader. @param isDue whether it has been in sync for {@code delay} */
    public record Preferred(long memberId, Duration delay, boolean isDue) {}

    private record Transfer(long number, long millis, long waitMillis) {}

    private final int priority;
    private final Map<Long, Candidacy> peers = new HashMap<>();
    private final Map<Long, Long> inSyncSinceMillis = new TreeMap<>();
    private final Deque<Long> commits = new ArrayDeque<>();
    private @Nullable Transfer last;
    private long ledTerm;

    public LeaderPriorities(int priority) {
        this.priority = priority;
    }

    /** Whether any member is known to have a priority. */
    public synchronized boolean areInUse() {
        return priority != 0 || peers.values().stream().anyMatch(peer -> peer.priority() != 0);
    }

    /** @param appliedIndex 0 if this member is unfit to lead */
    public synchronized Candidacy candidacy(long appliedIndex, long nowMillis) {
        if (last == null) {
            return areInUse() ? new Candidacy(priority, appliedIndex, 0, 0, 0) : Candidacy.NONE;
        }
        return new Candidacy(priority, appliedIndex, last.number(), nowMillis - last.millis(), last.waitMillis());
    }

    public synchronized void told(long peer, Candidacy candidacy, long nowMillis) {
        peers.put(peer, candidacy);
        if (candidacy.transfers() > transfers()) {
            last = new Transfer(
                    candidacy.transfers(), nowMillis - candidacy.transferAgeMillis(), candidacy.waitMillis());
        }
    }

    /** Forgets removed members. */
    public synchronized void keepOnly(Collection<Long> others) {
        peers.keySet().retainAll(others);
    }

    /**
     * Call once a second.
     *
     * @param voters the connected voters; none unless this member leads
     */
    public synchronized Optional<Preferred> check(long nowMillis, long term, long committed, List<Long> voters) {
        commits.add(committed);
        long needed = Math.max(1, commits.size() > LAG_CHECKS ? commits.removeFirst() : commits.getFirst());
        List<Long> inSync =
                voters.stream().filter(id -> of(id).appliedIndex() >= needed).toList();
        inSyncSinceMillis.keySet().retainAll(term == ledTerm ? inSync : List.of());
        inSync.forEach(id -> inSyncSinceMillis.putIfAbsent(id, nowMillis));
        ledTerm = term;
        long wait = waitMillis(nowMillis);
        return inSyncSinceMillis.entrySet().stream()
                .filter(voter -> rank(voter.getKey()) > priority)
                .max(Comparator.<Map.Entry<Long, Long>>comparingInt(voter -> rank(voter.getKey()))
                        .thenComparing(Map.Entry::getValue, Comparator.reverseOrder()))
                .map(best ->
                        new Preferred(best.getKey(), Duration.ofMillis(wait), nowMillis - best.getValue() >= wait));
    }

    /** A voter's priority if it is in sync, or else the lowest. */
    public synchronized int rank(long voter) {
        return inSyncSinceMillis.containsKey(voter) ? of(voter).priority() : Integer.MIN_VALUE;
    }

    /**
     * Counts a transfer even if it will fail, because it holds up writes. One against the priorities is an operator's,
     * and stands for at least ten minutes.
     */
    public synchronized void transferBegins(long to, long nowMillis) {
        int target = of(to).priority();
        boolean isPreferred = target > priority && peers.keySet().stream().noneMatch(peer -> rank(peer) > target);
        long wait = isPreferred
                ? Math.min(2 * waitMillis(nowMillis), WAIT_MILLIS_MAX)
                : Math.max(waitMillis(nowMillis), OPERATOR_WAIT_MILLIS);
        last = new Transfer(transfers() + 1, nowMillis, wait);
        inSyncSinceMillis.clear();
    }

    private long waitMillis(long nowMillis) {
        return last == null || nowMillis - last.millis() >= RESET_MILLIS ? WAIT_MILLIS_MIN : last.waitMillis();
    }

    private long transfers() {
        return last == null ? 0 : last.number();
    }

    private Candidacy of(long peer) {
        return peers.getOrDefault(peer, Candidacy.NONE);
    }
}
