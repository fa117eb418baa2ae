package dev.akkad.server.log;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which lines are written when many are alike: of each kind the first {@value #WRITTEN_MAX} within {@value
 * #PERIOD_MILLIS} ms. The rest is counted, and the count is told when that time is over and there is anything to say.
 */
final class RepeatedLines<T> {
    static final int WRITTEN_MAX = 20;
    static final long PERIOD_MILLIS = 10_000;

    /** Kinds of lines within one period; whatever else there is to say is written. */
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

    /** What is to be told now of lines that were not written. */
    List<Repeated<T>> due(long nowMillis) {
        List<Repeated<T>> due = new ArrayList<>();
        Iterator<Kind<T>> oldest = kinds.values().iterator();
        while (oldest.hasNext()) {
            Kind<T> kind = oldest.next();
            // A clock that was set back must not keep lines away for as long.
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
