package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Measures how long the machine was too busy to run even a thread that only reads the clock. */
public final class Stalls implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Shorter delays are normal on a busy machine. */
    private static final long TOLERATED_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final AtomicLong stalledNanos = new AtomicLong();
    private volatile boolean closed;

    private Stalls() {}

    public static Stalls watch() {
        Stalls stalls = new Stalls();
        Thread thread = new Thread(stalls::run, "stalls");
        thread.setDaemon(true);
        thread.start();
        return stalls;
    }

    private void run() {
        long before = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(PAUSE_NANOS);
            long now = System.nanoTime();
            long late = now - before - PAUSE_NANOS;
            if (late > TOLERATED_NANOS) {
                stalledNanos.addAndGet(late);
            }
            before = now;
        }
    }

    /** Runs an action that must finish within the limit, not counting the time for which the machine stalled. */
    public static <T> T within(Duration limit, Supplier<T> work) {
        try (Stalls stalls = watch()) {
            long begin = System.nanoTime();
            T result = work.get();
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            assertThat(took).isLessThan(limit.plus(stalls.total()));
            return result;
        }
    }

    public Duration total() {
        return Duration.ofNanos(stalledNanos.get());
    }

    @Override
    public void close() {
        closed = true;
    }
}
