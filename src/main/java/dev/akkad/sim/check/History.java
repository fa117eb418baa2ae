package dev.akkad.sim.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * A thread-safe record of client operations.
 *
 * <p>A call is recorded when it starts, so one whose thread dies still counts as unanswered.
 */
public final class History {
    private final LongSupplier clock;
    private final Collection<Op> finished = new ConcurrentLinkedQueue<>();
    private final Set<Call> open = ConcurrentHashMap.newKeySet();

    /** @param clock one clock for all clients, never going back */
    public History(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records a call; finish it with exactly one method of the result. */
    public Call call(int client, String member, Action action) {
        Call call = new Call(client, member, action, clock.getAsLong());
        open.add(call);
        return call;
    }

    /** All operations so far by time of call. */
    public List<Op> ops() {
        List<Op> ops = new ArrayList<>(finished);
        open.forEach(call -> ops.add(call.unanswered()));
        ops.sort(Comparator.comparingLong(Op::calledAt));
        return ops;
    }

    /** An operation under way. */
    public final class Call {
        private final int client;
        private final String member;
        private final Action action;
        private final long calledAt;

        private Call(int client, String member, Action action, long calledAt) {
            this.client = client;
            this.member = member;
            this.action = action;
            this.calledAt = calledAt;
        }

        public void returned(Result result) {
            finish(new Op(client, member, action, result, calledAt, clock.getAsLong()));
        }

        /** No response, or one that leaves the outcome unknown. A read is dropped from the history. */
        public void unknown() {
            if (action instanceof Action.Read) {
                open.remove(this);
            } else {
                finish(unanswered());
            }
        }

        /** Definitely refused: it cannot have taken effect. */
        public void refused() {
            open.remove(this);
        }

        private Op unanswered() {
            return Op.unanswered(client, member, action, calledAt);
        }

        private void finish(Op op) {
            finished.add(op);
            open.remove(this);
        }
    }
}
