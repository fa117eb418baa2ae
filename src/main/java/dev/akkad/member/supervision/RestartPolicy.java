package dev.akkad.member.supervision;

import dev.akkad.base.Defect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * What follows a failure of one actor, by its kind, by how many there were, and by when.
 *
 * <ul>
 *   <li>An {@link Error} says that state may be wrong: the actor is broken.
 *   <li>After an exception it starts again: at once, but after a pause that grows while it does not last a second.
 *   <li>One that has failed {@value #FAILURES_MAX} times within {@value #WINDOW_MINUTES} minutes is given up.
 * </ul>
 *
 * <p>Some twenty seconds pass until an actor is given up that fails at each message, or cannot even start.
 */
final class RestartPolicy {
    static final int FAILURES_MAX = 100;
    static final int WINDOW_MINUTES = 10;

    private static final long WINDOW_MILLIS = Duration.ofMinutes(WINDOW_MINUTES).toMillis();
    private static final long CALM_MILLIS = 1_000;
    /** Failures in a row without a pause: most have a cause that is gone with the message that struck. */
    private static final int WITHOUT_PAUSE = 2;

    private static final long PAUSE_MILLIS_MIN = 5;
    private static final long PAUSE_MILLIS_MAX = 200;

    /** What is to be done. */
    sealed interface Verdict {}

    /** Start it again. */
    record Restart(Duration pause) implements Verdict {}

    /** It failed too often. */
    record GiveUp(int failures) implements Verdict {}

    /** Nothing may be served any more. */
    record Broken() implements Verdict {}

    private final int failuresMax;
    private final Queue<Long> failedAtMillis = new ArrayDeque<>();
    private long startedAtMillis;
    /** Failures in a row, none of which came after a second without one. */
    private int inARow;

    /** @param failuresMax with the last of these the actor is given up */
    RestartPolicy(int failuresMax) {
        this.failuresMax = failuresMax;
    }

    boolean everRestarts() {
        return failuresMax > 1;
    }

    /** The actor is there, or there again. */
    void started(long nowMillis) {
        startedAtMillis = nowMillis;
    }

    /** @param hasStarted false when it failed while it started */
    Verdict failed(Throwable failure, boolean hasStarted, long nowMillis) {
        if (Failures.isError(failure) && !Defect.ERROR_UNNOTICED.isOn()) {
            return new Broken();
        }
        while (!failedAtMillis.isEmpty() && failedAtMillis.element() <= nowMillis - WINDOW_MILLIS) {
            failedAtMillis.remove();
        }
        failedAtMillis.add(nowMillis);
        if (failedAtMillis.size() >= failuresMax && !Defect.RESTARTS_UNLIMITED.isOn()) {
            return new GiveUp(failedAtMillis.size());
        }
        inARow = hasStarted && nowMillis - startedAtMillis >= CALM_MILLIS ? 1 : inARow + 1;
        return new Restart(Duration.ofMillis(pauseMillis()));
    }

    private long pauseMillis() {
        long pause = 0;
        for (int i = WITHOUT_PAUSE; i < inARow && pause < PAUSE_MILLIS_MAX; i++) {
            pause = Math.max(PAUSE_MILLIS_MIN, 2 * pause);
        }
        return Math.min(pause, PAUSE_MILLIS_MAX);
    }
}
