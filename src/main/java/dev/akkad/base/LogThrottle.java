package dev.akkad.base;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Limits how often a line is logged. Each key, such as a reason, gets a number of lines in a period that begins with
 * its first line. Thread-safe.
 */
public final class LogThrottle {
    /** Bounds the memory, because a remote host may choose the keys. Lines of further keys are not limited. */
    static final int KEYS_MAX = 1_000;

    private static final class Period {
        private final long sinceMillis;
        private long lines;

        private Period(long sinceMillis) {
            this.sinceMillis = sinceMillis;
        }
    }

    private final int linesMax;
    private final long periodMillis;

    /** The oldest first. */
    private final Map<Object, Period> periods = new LinkedHashMap<>();

    public LogThrottle(int linesMax, long periodMillis) {
        this.linesMax = linesMax;
        this.periodMillis = periodMillis;
    }

    public static LogThrottle perSecond(int linesMax) {
        return new LogThrottle(linesMax, 1_000);
    }

    public static LogThrottle perMinute(int linesMax) {
        return new LogThrottle(linesMax, 60_000);
    }

    /** For lines that all share one limit. */
    public boolean admits(long nowMillis) {
        return admits("", nowMillis);
    }

    /** Counts a line, and returns whether to log it. */
    public synchronized boolean admits(Object key, long nowMillis) {
        endPeriods(nowMillis, (ended, suppressed) -> {});
        if (periods.size() >= KEYS_MAX && !periods.containsKey(key)) {
            return true;
        }
        Period period = periods.computeIfAbsent(key, absent -> new Period(nowMillis));
        return ++period.lines <= linesMax;
    }

    /**
     * Reports how many lines of each key were suppressed in a period that is over. Call it before {@link #admits},
     * which forgets such periods.
     */
    public synchronized void endPeriods(long nowMillis, ObjLongConsumer<Object> suppressed) {
        var oldest = periods.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Object, Period> entry = oldest.next();
            Period period = entry.getValue();
            // The absolute value, so that setting the clock back does not prolong the period.
            if (Math.abs(nowMillis - period.sinceMillis) < periodMillis) {
                return;
            }
            Object key = entry.getKey();
            oldest.remove();
            if (period.lines > linesMax) {
                suppressed.accept(key, period.lines - linesMax);
            }
        }
    }

    /** Admits every key again. */
    public synchronized void reset() {
        periods.clear();
    }
}
