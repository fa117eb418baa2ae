package dev.akkad.api.limit;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The buckets of one rule, or of one client under {@code *}, and the calls that wait for them in order. Thread-safe.
 *
 * <p>The size of a response is known only afterwards, when a hundred concurrent lists would all have passed. So a call
 * pays for a response like the recent ones in advance, and for the difference at its end.
 */
public final class Throttle {
    private final LimitRule rule;
    private final TokenBucket calls;
    private final TokenBucket writes;
    private final TokenBucket bytes;
    private final Set<Ticket> waitingReads = new LinkedHashSet<>();
    /** A queue of its own only under a limit on writes, which must not hold up reads. */
    private final Set<Ticket> waitingWrites;
    /** By kind; negative until the first response. */
    private final long[] expectedBytes = new long[Demand.Kind.values().length];

    Throttle(LimitRule rule, long nowNanos) {
        this.rule = rule;
        this.calls = new TokenBucket(rule.callsPerSecond(), nowNanos);
        this.writes = new TokenBucket(rule.writesPerSecond(), nowNanos);
        this.bytes = new TokenBucket(rule.bytesPerSecond(), nowNanos);
        this.waitingWrites = rule.writesPerSecond() < LimitRule.UNLIMITED ? new LinkedHashSet<>() : waitingReads;
        Arrays.fill(expectedBytes, -1);
    }

    /** One call's passage. It ends with {@link #close}. */
    public final class Ticket {
        private final Demand.Kind kind;
        private final int requestBytes;
        private @Nullable Runnable wake;
        private boolean hasPassed;
        private long advanceBytes;

        Ticket(Demand demand) {
            this.kind = demand.kind();
            this.requestBytes = demand.bytes();
        }

        public LimitRule rule() {
            return rule;
        }

        /** @return 0 if it has passed, else the nanoseconds until it may; {@link Long#MAX_VALUE} behind other calls */
        public long tryPass(long nowNanos) {
            synchronized (Throttle.this) {
                if (!queue().isEmpty() && first(queue()) != this) {
                    return Long.MAX_VALUE;
                }
                boolean isWrite = kind == Demand.Kind.WRITE;
                advanceBytes = expected(kind);
                double cost = (double) requestBytes + advanceBytes;
                long nanos = Math.max(calls.nanosUntil(1, nowNanos), bytes.nanosUntil(cost, nowNanos));
                nanos = Math.max(nanos, isWrite ? writes.nanosUntil(1, nowNanos) : 0);
                if (nanos == 0) {
                    calls.take(1, nowNanos);
                    writes.take(isWrite ? 1 : 0, nowNanos);
                    bytes.take(cost, nowNanos);
                    hasPassed = true;
                    leave();
                }
                return nanos;
            }
        }

        /** @param onChance runs on any thread when {@link #tryPass} is worth calling early; must only schedule that */
        public void enqueue(Runnable onChance) {
            synchronized (Throttle.this) {
                wake = onChance;
                queue().add(this);
            }
        }

        /** @param isAnswered false if the client left or its deadline passed: the work may be done all the same */
        public void close(long sentBytes, boolean isAnswered, long nowNanos) {
            synchronized (Throttle.this) {
                if (!hasPassed) {
                    leave();
                    return;
                }
                if (isAnswered) {
                    expectedBytes[kind.ordinal()] = Math.max(sentBytes, expectedBytes[kind.ordinal()] / 2);
                }
                double cost = Math.max(
                        (double) sentBytes, isAnswered ? 0 : Math.min((double) advanceBytes, rule.bytesPerSecond()));
                bytes.take(cost - advanceBytes, nowNanos);
                if (cost < advanceBytes) {
                    wakeFirst(waitingReads);
                    wakeFirst(waitingWrites);
                }
            }
        }

        private void leave() {
            boolean wasFirst = first(queue()) == this;
            queue().remove(this);
            if (wasFirst) {
                wakeFirst(queue());
            }
        }

        private Set<Ticket> queue() {
            return kind == Demand.Kind.WRITE ? waitingWrites : waitingReads;
        }
    }

    /** A first list may have any size, so it takes half of the bucket. */
    private long expected(Demand.Kind kind) {
        long known = expectedBytes[kind.ordinal()];
        return known < 0 && kind == Demand.Kind.LIST ? (long) (rule.bytesPerSecond() / 2) : Math.max(0, known);
    }

    private static @Nullable Ticket first(Set<Ticket> queue) {
        return queue.isEmpty() ? null : queue.iterator().next();
    }

    private static void wakeFirst(Set<Ticket> queue) {
        Ticket first = first(queue);
        if (first != null && first.wake != null) {
            first.wake.run();
        }
    }
}
