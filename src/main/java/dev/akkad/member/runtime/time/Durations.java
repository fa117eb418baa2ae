package dev.akkad.member.runtime.time;

import java.time.Duration;

/** Arithmetic for a member's start. Duration's own uses BigDecimal, which Java 25 takes 40 ms to initialize. */
public final class Durations {
    private Durations() {}

    public static Duration times(Duration duration, long factor) {
        return Duration.ofSeconds(
                Math.multiplyExact(duration.toSeconds(), factor), Math.multiplyExact(factor, duration.toNanosPart()));
    }

    public static Duration half(Duration duration) {
        return Duration.ofNanos(duration.toNanos() / 2);
    }

    /** Rounded down. */
    public static long ratio(Duration dividend, Duration divisor) {
        return dividend.toNanos() / divisor.toNanos();
    }
}
