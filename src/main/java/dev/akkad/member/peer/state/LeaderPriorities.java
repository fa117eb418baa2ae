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
 * Decides when the leader moves to a voter of a higher {@code --leader-priority}, or else to one of the same priority
 * that is much nearer to a majority. Pure and thread-safe.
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

    public enum Reason {
        HIGHER_PRIORITY,
        NEARER_TO_MAJORITY
    }

    /** A voter in sync that should lead. @param isDue whether it has been so for {@code delay} */
    public record Preferred(long memberId, Reason reason, Duration delay, boolean isDue) {}

    private record Transfer(long number, long millis, long waitMillis) {}

    private final int priority;
    private final Distances distances;
    private final Map<Long, Candidacy> peers = new HashMap<>();
    private final Map<Long, Long> inSyncSinceMillis = new TreeMap<>();
    private final Map<Long, Long> nearerSinceMillis = new TreeMap<>();
    private final Deque<Long> commits = new ArrayDeque<>();
    private @Nullable Transfer last;
    private long ledTerm;

    public LeaderPriorities(int priority, Distances distances) {
        this.priority = priority;
        this.distances = distances;
    }

    /** Whether any member is known to have a priority, or to be far away. */
    public synchronized boolean areInUse() {
        return priority != 0
                || peers.values().stream().anyMatch(peer -> peer.priority() != 0)
                || distances.mayMoveLeader();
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
        if (term != ledTerm) {
            forgetVoters();
        }
        ledTerm = term;
        keepSince(inSyncSinceMillis, inSync, nowMillis);
        keepSince(nearerSinceMillis, nearest(inSync), nowMillis);
        return inSyncSinceMillis.entrySet().stream()
                .filter(voter -> rank(voter.getKey()) > priority)
                .max(Comparator.<Map.Entry<Long, Long>>comparingInt(voter -> rank(voter.getKey()))
                        .thenComparing(Map.Entry::getValue, Comparator.reverseOrder()))
                .map(best -> preferred(best, Reason.HIGHER_PRIORITY, nowMillis))
                .or(() -> nearerSinceMillis.entrySet().stream()
                        .min(Map.Entry.comparingByValue())
                        .map(best -> preferred(best, Reason.NEARER_TO_MAJORITY, nowMillis)));
    }

    /** The voters that are much nearer to a majority, except those that would hand over again for the same reason. */
    private List<Long> nearest(List<Long> inSync) {
        List<Long> nearer = inSync.stream()
                .filter(id -> of(id).priority() == priority && distances.isMuchNearerToMajority(id))
                .toList();
        return nearer.stream()
                .filter(id -> nearer.stream().noneMatch(rival -> distances.isMuchNearerToMajority(rival, id)))
                .toList();
    }

    private static void keepSince(Map<Long, Long> sinceMillis, List<Long> voters, long nowMillis) {
        sinceMillis.keySet().retainAll(voters);
        voters.forEach(id -> sinceMillis.putIfAbsent(id, nowMillis));
    }

    private void forgetVoters() {
        inSyncSinceMillis.clear();
        nearerSinceMillis.clear();
    }

    private Preferred preferred(Map.Entry<Long, Long> voterSince, Reason reason, long nowMillis) {
        long wait = waitMillis(nowMillis);
        boolean isDue = nowMillis - voterSince.getValue() >= wait;
        return new Preferred(voterSince.getKey(), reason, Duration.ofMillis(wait), isDue);
    }

    /** A voter's priority if it is in sync, or else the lowest. */
    public synchronized int rank(long voter) {
        return inSyncSinceMillis.containsKey(voter) ? of(voter).priority() : Integer.MIN_VALUE;
    }

    /**
     * Counts a transfer even if it will fail, because it holds up writes. One that these rules did not ask for is an
     * operator's, and stands for at least ten minutes.
     */
    public synchronized void transferBegins(long to, long nowMillis) {
        int target = of(to).priority();
        boolean isBetter = target > priority || nearerSinceMillis.containsKey(to);
        boolean isPreferred = isBetter && peers.keySet().stream().noneMatch(peer -> rank(peer) > target);
        long wait = isPreferred
                ? Math.min(2 * waitMillis(nowMillis), WAIT_MILLIS_MAX)
                : Math.max(waitMillis(nowMillis), OPERATOR_WAIT_MILLIS);
        last = new Transfer(transfers() + 1, nowMillis, wait);
        forgetVoters();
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
