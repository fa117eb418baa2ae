package dev.akkad.machine.lease;

import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each lease expires. The caller passes the time in, as logical milliseconds.
 *
 * <p>Leases expire only on the leader. A follower tracks which leases exist and, when promoted, arms each with its full
 * TTL or its checkpoint. An expired lease still exists until its revocation has gone through the log; until then
 * {@link #expired} returns it again at intervals.
 */
public final class LeaseClock {
    /** Returned by {@link #renew} and {@link #remainingSeconds} for an unknown lease. */
    public static final long UNKNOWN = -1;
    /** Returned by {@link #renew} for an expired lease: wait for its revocation, then respond with TTL 0. */
    public static final long RAN_OUT = 0;

    /** An expired lease that is not revoked within this time is returned by {@link #expired} again. */
    static final long RETRY_MILLIS = 3_000;
    /** The revocation rate to which a burst of expiries is spread out. */
    static final int EXPIRIES_PER_SECOND = 750;
    /** More expiries than this within one second count as a burst. */
    static final int BURST = 1_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final long MILLIS_PER_SECOND = 1_000;

    private static final class Timer {
        private final Lease lease;
        private long expiresAtMillis = NEVER;
        /** When {@code expired} next returns the lease; later than the expiry once it has been returned. */
        private long dueMillis = NEVER;
        /** The time of its one valid queue entry, never after {@code dueMillis}. */
        private long queuedAtMillis = NEVER;

        private Timer(Lease lease) {
            this.lease = lease;
        }

        private void disarm() {
            expiresAtMillis = NEVER;
            dueMillis = NEVER;
            queuedAtMillis = NEVER;
        }
    }

    private record Due(long atMillis, Timer timer) {}

    private static final Comparator<Due> SOONEST = Comparator.comparingLong(Due::atMillis)
            .thenComparingLong(due -> due.timer().lease.id());
    private static final Comparator<Timer> BY_EXPIRY = Comparator.comparingLong((Timer timer) -> timer.expiresAtMillis)
            .thenComparingLong(timer -> timer.lease.id());

    private final Map<Long, Timer> timers = new TreeMap<>();
    /** Entries of renewed and revoked leases are removed lazily, when they reach the head. */
    private final PriorityQueue<Due> queue = new PriorityQueue<>(SOONEST);

    private boolean promoted;

    public void granted(Lease lease, long nowMillis) {
        Timer timer = new Timer(lease);
        Checks.check(timers.put(lease.id(), timer) == null, "lease %d granted twice", lease.id());
        if (promoted) {
            arm(timer, nowMillis + millis(lease.ttlSeconds()));
        }
    }

    public void revoked(long id) {
        timers.remove(id);
        // Otherwise a revoked lease would stay on the heap for the rest of its TTL.
        if (queue.size() > 2 * timers.size() + BURST) {
            queue.removeIf(this::isStale);
        }
    }

    private boolean isStale(Due due) {
        Timer timer = due.timer();
        return timers.get(timer.lease.id()) != timer || timer.queuedAtMillis != due.atMillis();
    }

    /** Call on becoming leader: arms every lease with its full TTL plus {@code extensionMillis}. */
    public void promote(long nowMillis, long extensionMillis) {
        promote(nowMillis, extensionMillis, Map.of());
    }

    /** @param checkpoints seconds by lease, used instead of the full TTL */
    public void promote(long nowMillis, long extensionMillis, Map<Long, Long> checkpoints) {
        demote();
        promoted = true;
        List<Timer> armed = new ArrayList<>(timers.values());
        for (Timer timer : armed) {
            long seconds = checkpoints.getOrDefault(timer.lease.id(), timer.lease.ttlSeconds());
            timer.expiresAtMillis = nowMillis + extensionMillis + millis(seconds);
        }
        armed.sort(BY_EXPIRY);
        spread(armed);
        armed.forEach(timer -> arm(timer, timer.expiresAtMillis));
    }

    /** Marks leases as expired because their revocation is already proposed; they cannot be renewed any more. */
    public void runOut(Collection<Long> ids, long nowMillis) {
        for (long id : ids) {
            Timer timer = timers.get(id);
            if (timer != null && promoted) {
                arm(timer, nowMillis);
            }
        }
    }

    /** Call on losing leadership: disarms every lease. */
    public void demote() {
        promoted = false;
        queue.clear();
        timers.values().forEach(Timer::disarm);
    }

    public boolean isPromoted() {
        return promoted;
    }

    /** Renews a lease. @return the granted TTL in seconds, {@link #RAN_OUT} or {@link #UNKNOWN} */
    public long renew(long id, long nowMillis) {
        Timer timer = timers.get(id);
        return timer != null && timer.expiresAtMillis <= nowMillis ? RAN_OUT : renewInTime(id, nowMillis);
    }

    /** Renews a lease even if it has expired by now, because the request arrived in time. See {@link #expired}. */
    public long renewInTime(long id, long nowMillis) {
        Timer timer = timers.get(id);
        if (timer == null) {
            return UNKNOWN;
        }
        if (promoted) {
            arm(timer, nowMillis + millis(timer.lease.ttlSeconds()));
        }
        return timer.lease.ttlSeconds();
    }

    /** Whether a lease is known and has not expired. */
    public boolean isAlive(long id, long nowMillis) {
        Timer timer = timers.get(id);
        return timer != null && timer.expiresAtMillis > nowMillis;
    }

    /**
     * Returns up to {@code max} expired leases, the most overdue first. A lease is returned again only after
     * {@link #RETRY_MILLIS}.
     *
     * @param isHeld leases to skip because a renewal is in flight
     */
    public List<Long> expired(long nowMillis, int max, LongPredicate isHeld) {
        List<Long> expired = new ArrayList<>();
        while (expired.size() < max) {
            Due due = queue.peek();
            if (due == null || due.atMillis() > nowMillis) {
                break;
            }
            queue.remove();
            Timer timer = due.timer();
            if (isStale(due)) {
                continue;
            }
            if (timer.dueMillis <= nowMillis && isHeld.test(timer.lease.id())) {
                timer.dueMillis = nowMillis + 1;
            } else if (timer.dueMillis <= nowMillis) {
                expired.add(timer.lease.id());
                timer.dueMillis = nowMillis + RETRY_MILLIS;
            }
            enqueue(timer);
        }
        return expired;
    }

    /** The earliest time at which {@link #expired} may return a lease; {@link Long#MAX_VALUE} if none is armed. */
    public long nextDueMillis() {
        Due due = queue.peek();
        return due == null ? NEVER : due.atMillis();
    }

    /** Whole seconds left, at least 0; {@link #UNKNOWN} for an unknown lease; the granted TTL if it is not armed. */
    public long remainingSeconds(long id, long nowMillis) {
        Timer timer = timers.get(id);
        if (timer == null) {
            return UNKNOWN;
        }
        if (timer.expiresAtMillis == NEVER) {
            return timer.lease.ttlSeconds();
        }
        return Math.max(0, timer.expiresAtMillis - nowMillis) / MILLIS_PER_SECOND;
    }

    /** Seconds left, rounded up; 0 unless the lease is armed, alive and has less than its whole TTL. */
    long checkpointSeconds(long id, long nowMillis) {
        Timer timer = timers.get(id);
        if (timer == null || timer.expiresAtMillis == NEVER || timer.expiresAtMillis <= nowMillis) {
            return 0;
        }
        long seconds = (timer.expiresAtMillis - nowMillis + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND;
        return seconds < timer.lease.ttlSeconds() ? seconds : 0;
    }

    public @Nullable Lease find(long id) {
        Timer timer = timers.get(id);
        return timer == null ? null : timer.lease;
    }

    /** All lease ids, ordered by expiry. */
    public List<Long> byExpiry() {
        return timers.values().stream()
                .sorted(BY_EXPIRY)
                .map(timer -> timer.lease.id())
                .toList();
    }

    /** The first {@code count} of them, without sorting the rest. */
    public List<Long> byExpiry(long count) {
        PriorityQueue<Timer> first = new PriorityQueue<>(BY_EXPIRY.reversed());
        for (Timer timer : timers.values()) {
            if (first.size() < count) {
                first.add(timer);
            } else if (count > 0 && BY_EXPIRY.compare(timer, first.element()) < 0) {
                first.remove();
                first.add(timer);
            }
        }
        return first.stream().sorted(BY_EXPIRY).map(timer -> timer.lease.id()).toList();
    }

    private void arm(Timer timer, long expiresAtMillis) {
        timer.expiresAtMillis = expiresAtMillis;
        timer.dueMillis = expiresAtMillis;
        // A renewal usually keeps the earlier queue entry, which is rescheduled when it comes due.
        if (expiresAtMillis < timer.queuedAtMillis) {
            enqueue(timer);
        }
    }

    private void enqueue(Timer timer) {
        timer.queuedAtMillis = timer.dueMillis;
        queue.add(new Due(timer.dueMillis, timer));
    }

    private static long millis(long seconds) {
        return seconds * MILLIS_PER_SECOND;
    }

    /** Delays expiries in a burst to at most {@link #EXPIRIES_PER_SECOND}, so that revocations do not flood the log. */
    private static void spread(List<Timer> byExpiry) {
        if (!hasBurst(byExpiry)) {
            return;
        }
        for (int i = EXPIRIES_PER_SECOND; i < byExpiry.size(); i++) {
            long earliest = byExpiry.get(i - EXPIRIES_PER_SECOND).expiresAtMillis + MILLIS_PER_SECOND;
            Timer timer = byExpiry.get(i);
            timer.expiresAtMillis = Math.max(timer.expiresAtMillis, earliest);
        }
    }

    private static boolean hasBurst(List<Timer> byExpiry) {
        for (int i = BURST; i < byExpiry.size(); i++) {
            if (byExpiry.get(i).expiresAtMillis - byExpiry.get(i - BURST).expiresAtMillis < MILLIS_PER_SECOND) {
                return true;
            }
        }
        return false;
    }

    public boolean hasLeases() {
        return !timers.isEmpty();
    }
}
