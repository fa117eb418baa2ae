package dev.akkad.member.runtime.supervision;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Decides what follows an actor's failure.
 *
 * <ul>
 *   <li>An {@link Error} means that state may be wrong: the actor is not restarted.
 *   <li>After an exception it restarts at once, or with a growing pause if it keeps failing within a second.
 *   <li>After {@value #FAILURES_MAX} failures within {@value #WINDOW_MINUTES} minutes it is given up.
 * </ul>
 *
 * <p>An actor that fails on every message, or during startup, is given up after about twenty seconds.
 */
final class RestartPolicy {
    static final int FAILURES_MAX = 100;
    static final int WINDOW_MINUTES = 10;

    private static final long WINDOW_MILLIS = Duration.ofMinutes(WINDOW_MINUTES).toMillis();
    private static final long CALM_MILLIS = 1_000;
    /** Consecutive failures that restart without a pause: most are caused by a single message. */
    private static final int WITHOUT_PAUSE = 2;

    private static final long PAUSE_MILLIS_MIN = 5;
    private static final long PAUSE_MILLIS_MAX = 200;

    sealed interface Verdict {}

    record Restart(Duration pause) implements Verdict {}

    /** The actor failed too often. */
    record GiveUp(int failures) implements Verdict {}

    /** The actor threw an {@link Error}; the member must stop serving. */
    record Broken() implements Verdict {}

    private final int failuresMax;
    private final Queue<Long> failedAtMillis = new ArrayDeque<>();
    private long startedAtMillis;
    /** Consecutive failures, each less than a second after the preceding start. */
    private int inARow;

    /** @param failuresMax the number of failures within the window at which the actor is given up */
    RestartPolicy(int failuresMax) {
        this.failuresMax = failuresMax;
    }

    boolean everRestarts() {
        return failuresMax > 1;
    }

    /** The actor has started or restarted. */
    void started(long nowMillis) {
        startedAtMillis = nowMillis;
    }

    /** @param hasStarted false if it failed during startup */
    Verdict failed(Throwable failure, boolean hasStarted, long nowMillis) {
        if (Failures.isError(failure)) {
            return new Broken();
        }
        while (!failedAtMillis.isEmpty() && failedAtMillis.element() <= nowMillis - WINDOW_MILLIS) {
            failedAtMillis.remove();
        }
        failedAtMillis.add(nowMillis);
        if (failedAtMillis.size() >= failuresMax) {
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
