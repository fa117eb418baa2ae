package dev.akkad.member.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/** Callers that are waiting for a leadership transfer to finish. */
final class Transfers {
    /**
     * @param isThere whether the transfer is done, given the current leader's ID (0 = none)
     * @param isWanted whether the caller is still waiting
     */
    private record Waiting(LongPredicate isThere, BooleanSupplier isWanted, Runnable done) {}

    private final List<Waiting> waiting = new ArrayList<>();

    void await(LongPredicate isThere, BooleanSupplier isWanted, Runnable done) {
        waiting.add(new Waiting(isThere, isWanted, done));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void leads(long leader) {
        waiting.removeIf(each -> {
            boolean isOver = each.isThere().test(leader);
            if (isOver) {
                each.done().run();
            }
            return isOver || !each.isWanted().getAsBoolean();
        });
    }
}
