package dev.akkad.base.heap;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;

/** Bytes by budget. Thread-safe. */
final class Tally {
    private final AtomicLongArray bytes = new AtomicLongArray(Budget.ALL.size());

    void add(Budget budget, long change) {
        bytes.addAndGet(budget.ordinal(), change);
    }

    long of(Budget budget) {
        return bytes.get(budget.ordinal());
    }

    long of(Set<Budget> budgets) {
        long sum = 0;
        for (Budget budget : budgets) {
            sum += of(budget);
        }
        return sum;
    }
}
