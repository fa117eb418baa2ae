package dev.akkad.api.call;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The watches of one event loop that wait while a crowd connects, so that its handshakes and keep-alives come first: a
 * lease that is renewed late is lost, but a watch that resumes late misses nothing. On the loop only.
 */
public final class DelayedWatches {
    /** No watch waits beyond this time after its stream was opened. */
    static final long STREAM_NANOS_MAX = TimeUnit.SECONDS.toNanos(45);

    /** Afterwards the loop reads its sockets again, where the crowd's next wave may be waiting. */
    static final int STARTS_PER_TURN = 16;

    static final long CHECK_MILLIS = 100;

    /** One waiting watch. */
    public final class Delay {
        private final long dueNanos;
        private final long number = ++numbers;
        private final Runnable start;

        private Delay(long dueNanos, Runnable start) {
            this.dueNanos = dueNanos;
            this.start = start;
        }

        /** Starts the watch, unless that is done. */
        public void startNow() {
            if (waiting.remove(this)) {
                start.run();
            }
        }

        public void cancel() {
            waiting.remove(this);
        }
    }

    private final EventLoop loop;
    private final NavigableSet<Delay> waiting = new TreeSet<>(
            Comparator.<Delay>comparingLong(delay -> delay.dueNanos).thenComparingLong(delay -> delay.number));
    private long numbers;
    private boolean isCheckDue;

    DelayedWatches(EventLoop loop) {
        this.loop = loop;
    }

    /** Whether a crowd is connecting. */
    public boolean areDelayed() {
        return loop.isCrowded();
    }

    /** If the result is empty, nothing is delayed, and the caller starts the watch. */
    public Optional<Delay> delay(long streamOpenedNanos, Runnable start) {
        long dueNanos = streamOpenedNanos + STREAM_NANOS_MAX;
        if (!loop.isCrowded() || dueNanos - loop.nanos() <= 0) {
            return Optional.empty();
        }
        Delay delay = new Delay(dueNanos, start);
        waiting.add(delay);
        if (!isCheckDue) {
            isCheckDue = true;
            loop.after(CHECK_MILLIS, this::check);
        }
        return Optional.of(delay);
    }

    private void check() {
        try {
            for (int i = 0; i < STARTS_PER_TURN && mayStartNext(); i++) {
                waiting.first().startNow();
            }
        } finally {
            isCheckDue = !waiting.isEmpty();
            if (mayStartNext()) {
                loop.afterReading(this::check);
            } else if (isCheckDue) {
                loop.after(CHECK_MILLIS, this::check);
            }
        }
    }

    private boolean mayStartNext() {
        return !waiting.isEmpty() && (!loop.isCrowded() || waiting.first().dueNanos - loop.nanos() <= 0);
    }
}
