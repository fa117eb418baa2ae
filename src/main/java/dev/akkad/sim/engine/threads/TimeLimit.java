package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Puts a limit on a wait of the JDK that has none: a timer of the process interrupts it. */
final class TimeLimit {
    /** A wait without a limit. */
    interface Endless<E extends Exception> {
        void await() throws InterruptedException, E;
    }

    /** A wait without a limit, and its result. */
    interface EndlessCall<T, E extends Exception> {
        T await() throws InterruptedException, E;
    }

    private final Strand strand = Strand.current();
    private boolean isOver;
    private boolean hasInterrupted;

    private TimeLimit() {}

    /** @return false if the time has passed first */
    static <E extends Exception> boolean within(long nanos, Endless<E> wait) throws InterruptedException, E {
        return new TimeLimit().await(nanos, wait);
    }

    /** @return null if the time has passed first */
    static <T, E extends Exception> @Nullable T orNull(long nanos, EndlessCall<T, E> wait)
            throws InterruptedException, E {
        List<T> result = new ArrayList<>(1);
        return within(nanos, () -> result.add(wait.await())) ? result.get(0) : null;
    }

    static <T, E extends Exception> T orThrow(long nanos, EndlessCall<T, E> wait)
            throws InterruptedException, TimeoutException, E {
        List<T> result = new ArrayList<>(1);
        if (!within(nanos, () -> result.add(wait.await()))) {
            throw new TimeoutException();
        }
        return result.get(0);
    }

    private <E extends Exception> boolean await(long nanos, Endless<E> wait) throws InterruptedException, E {
        long interrupts = strand.interrupts();
        strand.life().after(nanos, this::expire);
        strand.waitsAs(nanos == Strand.FOR_EVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING);
        try {
            wait.await();
            return true;
        } catch (InterruptedException e) {
            if (!hasInterrupted) {
                throw e;
            }
            hasInterrupted = false;
            return false;
        } finally {
            isOver = true;
            strand.waitsAs(Thread.State.WAITING);
            if (hasInterrupted && strand.interrupts() == interrupts) {
                boolean unused = Thread.interrupted(); // the wait has ended in another way all the same
            }
        }
    }

    private void expire() {
        if (isOver) {
            return;
        }
        if (strand.thread().getState() == Thread.State.WAITING) {
            hasInterrupted = true;
            strand.life().scheduler().interruptAndRun(strand);
        } else {
            strand.life().after(0, this::expire); // something else has woken it first
        }
    }
}
