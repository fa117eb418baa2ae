package dev.akkad.member.consensus;

import dev.akkad.raft.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Callers that are waiting for a leadership transfer. A transfer waits while its target is loading, and begins anew if
 * the target turns out to be. After any other failure it is not repeated, because each attempt holds up writes.
 */
final class LeaderTransfers {
    private static final class Waiting {
        private final LongSupplier target;
        private final LongPredicate isThere;
        private final BooleanSupplier isWanted;
        private final Runnable done;
        /** The target of the transfer that was begun, 0 = none. */
        private long begun;

        private boolean hasEnded;

        Waiting(LongSupplier target, LongPredicate isThere, BooleanSupplier isWanted, Runnable done) {
            this.target = target;
            this.isThere = isThere;
            this.isWanted = isWanted;
            this.done = done;
        }
    }

    private final List<Waiting> waiting = new ArrayList<>();
    private boolean insists;

    /** Repeats failed transfers from now on. If a leader exits without a successor, writes wait even longer. */
    void insist() {
        insists = true;
    }

    /**
     * @param target who should lead, 0 = nobody
     * @param isThere whether the transfer is done, given the current leader's ID (0 = none)
     * @param isWanted whether the caller is still waiting
     */
    void await(LongSupplier target, LongPredicate isThere, BooleanSupplier isWanted, Runnable done) {
        waiting.add(new Waiting(target, isThere, isWanted, done));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * The transfer to begin now; null = none.
     *
     * @param transferring the target of the transfer under way, 0 = none
     */
    @Nullable
    Input next(long transferring, LongPredicate isLoading) {
        for (Waiting each : waiting) {
            if (each.begun != 0 && each.begun != transferring) {
                each.hasEnded = !insists && !isLoading.test(each.begun);
                each.begun = 0;
            }
            long to = each.begun == 0 && !each.hasEnded && each.isWanted.getAsBoolean() ? each.target.getAsLong() : 0;
            if (to != 0 && !isLoading.test(to)) {
                each.begun = to;
                return new Input.TransferLeadership(to);
            }
        }
        return null;
    }

    void leads(long leader) {
        waiting.removeIf(each -> {
            boolean isOver = each.isThere.test(leader);
            if (isOver) {
                each.done.run();
            }
            return isOver || !each.isWanted.getAsBoolean();
        });
    }
}
