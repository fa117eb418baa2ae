package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Reply;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of one rule: one at a time, each logged with its outcome, and given up after a while. Thread-safe. */
final class Steps {
    private final RuleContext context;
    private final String rule;
    private @Nullable Attempt current;

    Steps(RuleContext context, String rule) {
        this.context = context;
        this.rule = rule;
    }

    /** Does nothing while another request is under way. @param action such as "promote member 7" */
    void take(String action, Consumer<Reply<Outcome>> request) {
        Attempt reply = new Attempt(action);
        synchronized (this) {
            if (current != null && current.isWanted()) {
                return;
            }
            if (current != null && !current.isOver) {
                waiting("no answer in time to the request to " + current.action);
            }
            current = reply;
        }
        request.accept(reply);
    }

    void waiting(String reason) {
        context.waiting(rule, reason);
    }

    private final class Attempt implements Reply<Outcome> {
        private final String action;
        private final long untilMillis = context.nowMillis()
                + context.env().settings().timing().requestTimeout().toMillis();
        private volatile boolean isOver;

        Attempt(String action) {
            this.action = action;
        }

        @Override
        public void complete(Outcome outcome) {
            isOver = true;
            if (outcome instanceof Outcome.Refused refused) {
                waiting("cannot " + action + ": " + refused.error().text());
            } else {
                context.step(rule, action + ": done");
            }
        }

        /** Otherwise a membership change would be repeated long after its reason has passed. */
        @Override
        public boolean isWanted() {
            return !isOver && context.nowMillis() < untilMillis;
        }
    }
}
