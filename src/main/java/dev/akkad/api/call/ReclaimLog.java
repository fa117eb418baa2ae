package dev.akkad.api.call;

import dev.akkad.base.LogThrottle;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Reservation;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what the heap's budgets have ended or refused, once a minute for each budget. Thread-safe. */
final class ReclaimLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReclaimLog.class);

    private final HeapPool heap;
    private final LogThrottle ended = LogThrottle.perMinute(1);
    private final LogThrottle refused = LogThrottle.perMinute(1);

    ReclaimLog(HeapPool heap) {
        this.heap = heap;
    }

    void onEnded(String address, String what, Budget largest, Reservation.Reason reason) {
        if (ended.admits(largest, nowMillis())) {
            LOG.warn("ended a {} from {} to reclaim its heap ({}): {}", what, address, largest.text(), reason.text());
        }
    }

    void onRefused(String address, Budget budget) {
        if (refused.admits(budget, nowMillis())) {
            LOG.warn("refused {} because a budget of the heap is full: {}", address, heap.describe(budget));
        }
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
