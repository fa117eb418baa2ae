package dev.akkad.member.consensus;

import dev.akkad.member.runtime.time.Clock;
import dev.akkad.member.runtime.time.Durations;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * Counts Raft's ticks without waking for each. The timer fires only when the core has something to do; an input that
 * arrives earlier first collects the ticks that have passed, so that time-outs are as exact as with a timer per tick.
 *
 * <p>A sleep never counts for more ticks than were planned for it: a long pause of the process must not look like a
 * lost leader.
 */
final class TickCounter {
    private final Clock clock;
    private final Duration tick;
    private final BiConsumer<Duration, Duration> timer;
    private long tickedNanos;
    /** Ticks from {@link #tickedNanos} until the timer fires. */
    private int left = 1;
    /** Ticks between its later firings. */
    private int period = 1;

    private boolean hasFired;

    /** @param timer replaces the repeating timer, given the delay of its first firing and that of the others */
    TickCounter(Clock clock, Duration tick, BiConsumer<Duration, Duration> timer) {
        this.clock = clock;
        this.tick = tick;
        this.timer = timer;
        this.tickedNanos = clock.monotonicNanos();
        timer.accept(tick, tick);
    }

    /** Takes the ticks that have passed during the sleep so far. The last one is left to the timer. */
    int passed() {
        long whole = (clock.monotonicNanos() - tickedNanos) / tick.toNanos();
        int ticks = (int) Math.max(0, Math.min(whole, left - 1));
        tickedNanos += ticks * tick.toNanos();
        left -= ticks;
        return ticks;
    }

    /** Takes the remaining ticks of the sleep that the timer has ended. */
    int fired() {
        int ticks = left;
        tickedNanos = clock.monotonicNanos();
        left = period;
        hasFired = true;
        return ticks;
    }

    /**
     * Plans the next sleep after {@link #fired}; otherwise it can only shorten the current one. A steady rhythm leaves
     * the timer alone, because setting it wakes the scheduler's thread.
     */
    void wakeWithin(int ticks) {
        if (ticks < left || hasFired && ticks != period) {
            left = ticks;
            period = ticks;
            Duration sleep = Durations.times(tick, ticks);
            Duration rest = sleep.minusNanos(Math.max(0, clock.monotonicNanos() - tickedNanos));
            timer.accept(rest.isNegative() ? Duration.ZERO : rest, sleep);
        }
        hasFired = false;
    }

    /** When so many further ticks will have passed. */
    long nanosAfter(int ticks) {
        return tickedNanos + ticks * tick.toNanos();
    }
}
