package dev.akkad.member.peer;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Defers a task until an interval passes with few writes, for a limited number of intervals. It counts applied entries
 * and not processor time, so that all members choose about the same moment.
 *
 * @param afterInterval runs what it is given one interval later
 */
record QuietPeriod(LongSupplier appliedIndex, Executor afterInterval) {
    static final int ENTRIES_MAX = 100;
    static final int INTERVALS_MAX = 12;

    void thenRun(Runnable task) {
        await(task, INTERVALS_MAX);
    }

    private void await(Runnable task, int intervals) {
        long before = appliedIndex.getAsLong();
        afterInterval.execute(() -> {
            if (intervals == 1 || appliedIndex.getAsLong() - before <= ENTRIES_MAX) {
                task.run();
            } else {
                await(task, intervals - 1);
            }
        });
    }
}
