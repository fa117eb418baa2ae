package dev.akkad.member.health.meter;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Recent stalls of the member: slow writes, garbage collections, periods without a leader. The warning about a slow
 * request lists those that overlapped it. Only long pauses are recorded, so the lock is rarely taken.
 */
public final class Pauses {
    /** Shorter pauses are not recorded. */
    public static final long WORTH_NOTING_NANOS = 20_000_000;

    public static final String LEADERLESS = "without a leader";

    private static final int KEPT_MAX = 64;

    private record Pause(String what, long endNanos, long nanos) {}

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private volatile BiConsumer<String, Long> listener = (what, nanos) -> {};

    /** @param endNanos by the monotonic clock of this process */
    public void note(String what, long endNanos, long nanos) {
        if (nanos < WORTH_NOTING_NANOS) {
            return;
        }
        synchronized (pauses) {
            if (pauses.size() == KEPT_MAX) {
                pauses.removeFirst();
            }
            pauses.addLast(new Pause(what, endNanos, nanos));
        }
        listener.accept(what, nanos);
    }

    /** @param next is told each recorded pause and its nanoseconds, on the thread that was held up */
    public void listen(BiConsumer<String, Long> next) {
        listener = next;
    }

    /**
     * Describes the pauses that overlap the {@code nanos} before {@code endNanos}; empty if none does. Pauses of one
     * kind are summed: {@code garbage collection (Allocation Failure) 24 times, 1790ms}.
     */
    public String during(long endNanos, long nanos) {
        return describe(endNanos, nanos, true);
    }

    /** The same without the periods that had no leader: only what held this process up. */
    public String stallsDuring(long endNanos, long nanos) {
        return describe(endNanos, nanos, false);
    }

    private String describe(long endNanos, long nanos, boolean withLeaderless) {
        Map<String, LongSummaryStatistics> found = new LinkedHashMap<>();
        synchronized (pauses) {
            for (Pause pause : pauses) {
                boolean isOver = pause.endNanos - (endNanos - nanos) < 0;
                boolean isYetToCome = pause.endNanos - pause.nanos - endNanos > 0;
                if (!isOver && !isYetToCome && (withLeaderless || !pause.what.equals(LEADERLESS))) {
                    found.computeIfAbsent(pause.what, what -> new LongSummaryStatistics())
                            .accept(pause.nanos);
                }
            }
        }
        return found.entrySet().stream()
                .map(kind -> text(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static String text(String what, LongSummaryStatistics nanos) {
        String times = nanos.getCount() == 1 ? "" : " " + nanos.getCount() + " times,";
        return what + times + " " + TimeUnit.NANOSECONDS.toMillis(nanos.getSum()) + "ms";
    }
}
