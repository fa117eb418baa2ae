package dev.akkad.server.log;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Rate-limits similar log lines: of each kind, the first {@value #WRITTEN_MAX} in {@value #PERIOD_MILLIS} ms are
 * written. The rest are counted, and the count is logged with the first event after the period.
 */
final class RepeatedLines<T> {
    static final int WRITTEN_MAX = 20;
    static final long PERIOD_MILLIS = 10_000;

    /** Number of kinds tracked at once; lines of further kinds are not limited. */
    private static final int KINDS_MAX = 1_000;

    /** @param last the last one that was not written */
    record Repeated<T>(T last, long times) {}

    private static final class Kind<T> {
        private final long sinceMillis;
        private long lines;
        private T last;

        private Kind(long sinceMillis, T first) {
            this.sinceMillis = sinceMillis;
            this.last = first;
        }
    }

    /** The oldest first. */
    private final Map<String, Kind<T>> kinds = new LinkedHashMap<>();

    /** @return whether {@code line} is to be written */
    boolean isWritten(String kind, T line, long nowMillis) {
        Kind<T> known = kinds.get(kind);
        if (known == null) {
            if (kinds.size() >= KINDS_MAX) {
                return true;
            }
            known = new Kind<>(nowMillis, line);
            kinds.put(kind, known);
        }
        known.lines++;
        known.last = line;
        return known.lines <= WRITTEN_MAX;
    }

    /** Returns the counts of suppressed lines whose period has ended. */
    List<Repeated<T>> due(long nowMillis) {
        List<Repeated<T>> due = new ArrayList<>();
        Iterator<Kind<T>> oldest = kinds.values().iterator();
        while (oldest.hasNext()) {
            Kind<T> kind = oldest.next();
            // The absolute value, so that setting the clock back does not prolong the period.
            if (Math.abs(nowMillis - kind.sinceMillis) < PERIOD_MILLIS) {
                break;
            }
            oldest.remove();
            if (kind.lines > WRITTEN_MAX) {
                due.add(new Repeated<>(kind.last, kind.lines - WRITTEN_MAX));
            }
        }
        return due;
    }
}
