package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What the threads of a run have found. The first finding ends every wait, and so the run. */
final class Violations {
    static final Duration LIMIT = Duration.ofMinutes(3);

    private final AtomicReference<Throwable> first = new AtomicReference<>();

    static void log(String text) {
        System.out.println(Instant.now() + " " + text);
    }

    void add(Throwable violation) {
        first.compareAndSet(null, violation);
    }

    void check() {
        Throwable violation = first.get();
        if (violation != null) {
            throw new AssertionError(violation.getMessage(), violation);
        }
    }

    Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, e) -> add(new AssertionError(name + ": " + e, e)));
        thread.start();
        return thread;
    }

    /** @param what is asked only at a failure, so it can tell the last state */
    void await(Supplier<String> what, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        for (check(); !condition.getAsBoolean(); check()) {
            assertThat(System.nanoTime() < end)
                    .as(() -> "within " + LIMIT + ": " + what.get())
                    .isTrue();
            Eventually.pass(Duration.ofMillis(250));
        }
    }
}
