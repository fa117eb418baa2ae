package dev.akkad.tools.client;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A point in time on the monotonic clock, or {@link #NEVER}. */
public final class Deadline {
    public static final Deadline NEVER = new Deadline(Long.MAX_VALUE);

    private final long atNanos;

    private Deadline(long atNanos) {
        this.atNanos = atNanos;
    }

    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** This one, or {@code time} from now if that is sooner. */
    public Deadline within(Duration time) {
        return after(Duration.ofMillis(atMost(time.toMillis())));
    }

    public boolean isOver() {
        return this != NEVER && System.nanoTime() - atNanos >= 0;
    }

    /** Blocks until it is over. */
    public void await() throws InterruptedException {
        // An interruptible sleep: the latch is never counted down.
        boolean unused = new CountDownLatch(1).await(atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
    }

    /** The remaining milliseconds, clamped to between 1 and {@code millis}. */
    public long atMost(long millis) {
        return this == NEVER ? millis : Math.max(1, Math.min(millis, (atNanos - System.nanoTime()) / 1_000_000));
    }

    /** Formats like a Go duration: 1.5s, 20ms. */
    static String text(long millis) {
        if (millis < 1000) {
            return millis + "ms";
        }
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis / 1000.0 + "s";
    }
}
