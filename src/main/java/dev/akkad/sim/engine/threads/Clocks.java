package dev.akkad.sim.engine.threads;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The time of the calling process. Outside a world, as when JUnit prints an exception, it is the real one. */
public final class Clocks {
    private Clocks() {}

    private static final class ProcessClock extends Clock {
        private final ZoneId zone;

        private ProcessClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new ProcessClock(other);
        }

        @Override
        public Instant instant() {
            return now();
        }
    }

    @Replaces("java.lang.System")
    public static long nanoTime() {
        Life life = Life.currentOrNull();
        return life == null ? System.nanoTime() : life.clock().monotonicNanos();
    }

    @Replaces("java.lang.System")
    public static long currentTimeMillis() {
        Life life = Life.currentOrNull();
        return life == null ? System.currentTimeMillis() : life.clock().wallMillis();
    }

    @Replaces("java.time.Instant")
    public static Instant now() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    @Replaces("java.time.InstantSource")
    public static InstantSource system() {
        return systemUTC();
    }

    @Replaces("java.time.Clock")
    public static Clock system(ZoneId zone) {
        return new ProcessClock(zone);
    }

    @Replaces("java.time.Clock")
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @Replaces("java.time.Clock")
    public static Clock systemDefaultZone() {
        return system(ZoneId.systemDefault());
    }
}
