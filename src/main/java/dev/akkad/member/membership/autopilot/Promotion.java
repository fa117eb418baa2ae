package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A learner asks for its promotion when its linearizable reads have been quick for ten seconds. The leader's own
 * condition is too weak: 90 % of ten million entries is a million behind.
 */
final class Promotion implements Autopilot.Rule {
    private static final long IN_SYNC_MILLIS = 10_000;

    private final RuleContext context;
    private final Steps steps;
    /** Whether the last read succeeded in time. */
    private CompletableFuture<Boolean> read = CompletableFuture.completedFuture(false);

    private long inSyncSinceMillis;
    private long checkedMillis;
    private boolean wasLearner;

    Promotion(RuleContext context) {
        this.context = context;
        this.steps = new Steps(context, "promote");
    }

    @Override
    public void check(Machine machine) {
        boolean isLearner = context.raftState().view().learner();
        if (wasLearner && !isLearner) {
            context.step("promote", "this member is a voter"); // even if the request has timed out
        }
        wasLearner = isLearner;
        if (!isLearner || context.env().settings().reconfiguration().replica() || !read.isDone()) {
            return;
        }
        long now = context.nowMillis();
        boolean wasPaused = now - checkedMillis > IN_SYNC_MILLIS;
        checkedMillis = now;
        if (!read.join() || wasPaused) {
            inSyncSinceMillis = now;
            steps.waiting("this learner is promoted when it has kept up with the leader for 10 s");
        } else if (now - inSyncSinceMillis >= IN_SYNC_MILLIS) {
            steps.take(
                    "promote this learner",
                    reply -> context.member()
                            .changeMembers(MemberChange.Kind.PROMOTE, context.self(), List.of(), reply));
        }
        long dueMillis =
                now + context.env().settings().timing().electionTimeout().toMillis();
        CompletableFuture<Boolean> next = new CompletableFuture<>();
        read = next;
        context.member()
                .linearize(
                        outcome -> next.complete(outcome instanceof Outcome.Done && context.nowMillis() <= dueMillis));
    }
}
