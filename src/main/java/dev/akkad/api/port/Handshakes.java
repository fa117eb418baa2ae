package dev.akkad.api.port;

import dev.akkad.api.call.EventLoop;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides when the TLS handshakes of one event loop begin. If a crowd's handshakes all began at once, they would
 * advance together and time out together.
 *
 * <p>The loop begins a few, and then reads its sockets again. So the handshakes that have begun, and the calls of the
 * clients that are connected, always come before further ones. A handshake that waits for its client holds no place, so
 * slow clients delay nobody.
 *
 * <p>The oldest hello is first. So one goes stale only while there is work for many seconds, and its client is back
 * before that is done. With the newest first, the last to go stale would still be backing off when their leases end.
 * But health checks must get in. So of four handshakes, one is for the oldest hello that is not gRPC's, such as a
 * probe's, and one for the newest hello.
 */
final class Handshakes {
    /** gRPC gives a connection up after 20 s, so the cryptography for an older hello would probably be wasted. */
    static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private enum Choice {
        OLDEST,
        OLDEST_HTTP,
        NEWEST
    }

    private static final List<Choice> CHOICES =
            List.of(Choice.OLDEST, Choice.OLDEST_HTTP, Choice.OLDEST, Choice.NEWEST);

    /** New handshakes get as much time as the loop's other work has just taken, up to this. */
    static final long SHARE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    /** No handshake begins while so many wait for a thread that does their cryptography. */
    static final int TASKS_MAX = 8;

    /** The loop counts as crowded while so many hellos wait, and the oldest has waited so long. */
    static final int CROWD_HELLOS = 32;

    static final long CROWD_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** It still does for so long afterwards, because the last clients have yet to log in, and others to dial again. */
    static final long CROWD_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A connection whose whole hello has arrived. */
    interface Hello {
        boolean isFromGrpc();

        /** @param cryptography runs the long steps of the handshake */
        void begin(Executor cryptography);

        void close();
    }

    /** A hello that waits. */
    record Arrival(Hello hello, long number, long nanos) {}

    private final EventLoop loop;
    private final int waitingMax;
    private final Executor pool;
    private final AtomicInteger tasks = new AtomicInteger();
    private final NavigableSet<Arrival> arrivals = new TreeSet<>(Comparator.comparingLong(Arrival::number));

    /** Those of the arrivals that are not gRPC's. */
    private final NavigableSet<Arrival> httpArrivals = new TreeSet<>(arrivals.comparator());

    private long numbers;
    private long begun;
    private boolean isTurnDue;
    private long pausedNanos;
    private long crowdedUntilNanos;

    Handshakes(EventLoop loop, int waitingMax, Executor pool) {
        this.loop = loop;
        this.waitingMax = waitingMax;
        this.pool = pool;
        this.crowdedUntilNanos = loop.nanos();
    }

    Arrival add(Hello hello) {
        if (arrivals.size() >= waitingMax) {
            closeOldest();
        }
        Arrival arrival = new Arrival(hello, ++numbers, loop.nanos());
        arrivals.add(arrival);
        if (!hello.isFromGrpc()) {
            httpArrivals.add(arrival);
        }
        if (!isTurnDue) {
            isTurnDue = true;
            awaitTurn();
        }
        return arrival;
    }

    /** Its client has gone. */
    void remove(Arrival arrival) {
        arrivals.remove(arrival);
        httpArrivals.remove(arrival);
    }

    boolean isCrowded() {
        return loop.nanos() - crowdedUntilNanos < 0;
    }

    private void awaitTurn() {
        pausedNanos = loop.nanos();
        if (tasks.get() < TASKS_MAX) {
            loop.afterReading(this::takeTurn);
        } else {
            loop.after(1, this::takeTurn);
        }
    }

    private void takeTurn() {
        long now = loop.nanos();
        try {
            while (!arrivals.isEmpty() && now - arrivals.first().nanos() >= STALE_NANOS) {
                closeOldest();
            }
            if (arrivals.size() >= CROWD_HELLOS && now - arrivals.first().nanos() >= CROWD_WAIT_NANOS) {
                crowdedUntilNanos = now + CROWD_NANOS;
            }
            beginUntil(now + Math.min(now - pausedNanos, SHARE_NANOS_MAX));
        } finally {
            isTurnDue = !arrivals.isEmpty();
            if (isTurnDue) {
                awaitTurn();
            }
        }
    }

    private void beginUntil(long endNanos) {
        while (!arrivals.isEmpty() && tasks.get() < TASKS_MAX) {
            Arrival next = chosenBy(CHOICES.get(Math.floorMod(begun++, CHOICES.size())));
            remove(next);
            next.hello().begin(this::offload);
            if (loop.nanos() - endNanos >= 0) {
                return;
            }
        }
    }

    private Arrival chosenBy(Choice choice) {
        return switch (choice) {
            case OLDEST -> arrivals.first();
            case OLDEST_HTTP -> httpArrivals.isEmpty() ? arrivals.first() : httpArrivals.first();
            case NEWEST -> arrivals.last();
        };
    }

    private void closeOldest() {
        Arrival oldest = arrivals.first();
        remove(oldest);
        oldest.hello().close();
    }

    private void offload(Runnable task) {
        tasks.incrementAndGet();
        pool.execute(() -> {
            try {
                task.run();
            } finally {
                tasks.decrementAndGet();
            }
        });
    }
}
