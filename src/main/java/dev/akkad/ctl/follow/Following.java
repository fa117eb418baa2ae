package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.ctl.daemon.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code follow} without a cut-over of its own: runs until another command has made one. */
final class Following {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** A cut-over that is in progress for so long has lost its command, and clients wait. */
    static final Duration ABANDONED = Duration.ofSeconds(15);

    private final Context context;
    private final Follower follower;
    private Deadline nextComparison = Deadline.after(Duration.ZERO);
    private long inProgress;
    private Deadline abandoned = Deadline.NEVER;

    private Following(Context context, Follower follower) {
        this.context = context;
        this.follower = follower;
    }

    static void run(Context context) throws RpcException, Failure, InterruptedException {
        if (!context.handover().isOver()) {
            // The etcd that an earlier cut-over has fenced is no target.
            Handover.requireNoAlarm(
                    "target",
                    context.target().hasStandbyState()
                            ? List.of()
                            : context.target().alarms());
            Preconditions.requireUsableTokens(context);
            try (Follower follower = context.follower(OptionalLong.empty())) {
                new Following(context, follower).untilOver();
            }
        }
        context.resolve();
        context.print("The cut-over is complete: the target serves.");
        if (!context.source().hasStandbyState()) {
            context.print(CutOver.STOP_SOURCE);
        }
    }

    /** Copying may take minutes, so another thread does it while this one watches for a cut-over. */
    private void untilOver() throws Failure, InterruptedException {
        try (Cluster source = context.source().copy();
                Cluster target = context.target().copy();
                Worker copier = new Worker(follower.task("copy", Duration.ofSeconds(30)), INTERVAL, this::copy)) {
            Handover handover = new Handover(source, target, StandbyCommands::newStateId);
            Task watch = follower.task("status", INTERVAL);
            while (true) {
                // Read first: after a cut-over the clusters do differ.
                Optional<Failure> failure = copier.failure();
                try {
                    if (handover.isOver()) {
                        return;
                    }
                    resolveIfAbandoned(handover);
                    watch.succeeded();
                } catch (RpcException e) {
                    watch.failed(e);
                }
                if (failure.isPresent()) {
                    throw failure.get();
                }
                Deadline.after(INTERVAL).await();
            }
        }
    }

    private void resolveIfAbandoned(Handover handover) throws RpcException, Failure, InterruptedException {
        long seen = handover.inProgress();
        if (seen != inProgress) {
            inProgress = seen;
            abandoned = seen == 0 ? Deadline.NEVER : Deadline.after(ABANDONED);
        } else if (abandoned.isOver() && handover.resolve() == Handover.Result.ABORTED) {
            context.workspace().log("aborted an abandoned cut-over; the source serves");
        }
    }

    private void copy() throws RpcException, IOException, Failure, InterruptedException {
        if (!follower.isReplaying()) {
            return;
        }
        try {
            boolean compares = nextComparison.isOver();
            // First, because it frees space that the others may need.
            follower.copyCompaction();
            follower.copyAccounts();
            follower.copyLeases(compares);
            if (compares) {
                compare();
            }
        } catch (Target.BusyException e) {
            // The next round tries again.
        }
    }

    private void compare() throws RpcException, IOException, Failure, InterruptedException {
        Duration interval = context.flags().duration("compare-interval");
        follower.catchUp();
        nextComparison = Deadline.after(interval);
        if (follower.compareHashes(List.of(context.target()))) {
            context.workspace().log(context.metrics().line());
        } else {
            nextComparison = Deadline.after(interval.dividedBy(10));
        }
    }
}
