package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code follow} without a cut-over of its own: runs until another command has made one. */
final class Following {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A lease's id can be granted again with another TTL, which no watch reports. */
    private static final Duration TTL_INTERVAL = Duration.ofMinutes(5);

    /** A cut-over that is in progress for so long has lost its command, and clients wait. */
    static final Duration ABANDONED = Duration.ofSeconds(15);

    private final Context context;
    private final Replicator replicator;
    private Deadline nextTtls = Deadline.after(Duration.ZERO);
    private Deadline nextComparison;
    private long inProgress;
    private Deadline abandoned = Deadline.NEVER;

    private Following(Context context, Replicator replicator) {
        this.context = context;
        this.replicator = replicator;
        this.nextComparison =
                context.flags().duration("compare-interval").isZero() ? Deadline.NEVER : Deadline.after(Duration.ZERO);
    }

    static void run(Context context) throws RpcException, Refusal, Failure, InterruptedException {
        context.source().requireOneCluster();
        context.target().requireOneCluster();
        if (!context.protocol().isOver()) {
            if (!context.target().hasStandbyState()) { // the etcd that an earlier cut-over has fenced is no target
                CutOverProtocol.requireNoAlarm("target", new ClusterParty(context.target()).alarms());
            }
            SessionChecks.requireNoSimpleTokens(context);
            try (Replicator replicator = context.replicator(OptionalLong.empty())) {
                new Following(context, replicator).untilOver();
            }
        }
        resolveOnceReachable(context);
        context.print("The cut-over is complete: the target serves.");
        if (!context.source().hasStandbyState()) {
            context.print(CutOver.STOP_SOURCE);
        }
    }

    /** After a promotion the source is down. If it returns, two clusters take writes, and somebody must say so. */
    private static void resolveOnceReachable(Context context)
            throws RpcException, Refusal, Failure, InterruptedException {
        StandbyStatus target = context.target().status();
        if (target.getStateId() != 0 && target.getPeer() == 0) {
            context.workspace().log("the target was promoted; this command waits to see whether the source returns");
            new Task("status", ABANDONED, Long.MAX_VALUE, context.workspace()).complete(context.source()::status);
        }
        context.resolve();
        context.protocol().requireFence();
    }

    /** Copying may take minutes, so another thread does it while this one watches for a cut-over. */
    private void untilOver() throws Refusal, Failure, InterruptedException {
        try (Cluster source = context.source().copy();
                Cluster target = context.target().copy();
                Worker copier = new Worker(replicator.task("copy", Duration.ofSeconds(30)), INTERVAL, this::copy)) {
            CutOverProtocol<RpcException> protocol = Context.protocol(source, target);
            Task watch = replicator.task("status", INTERVAL);
            while (true) {
                // Read first: after a cut-over the clusters do differ.
                Optional<Failure> failure = copier.failure();
                try {
                    if (protocol.isOver()) {
                        return;
                    }
                    resolveIfAbandoned(source, target);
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

    private void resolveIfAbandoned(Cluster source, Cluster target) throws RpcException, Refusal, InterruptedException {
        long seen = Context.protocol(source, target).inProgress();
        if (seen != inProgress) {
            inProgress = seen;
            abandoned = seen == 0 ? Deadline.NEVER : Deadline.after(ABANDONED);
        } else if (abandoned.isOver() && Context.resolve(source, target) == CutOverProtocol.Result.ABORTED) {
            context.workspace().log("aborted an abandoned cut-over; the source serves");
        }
    }

    private void copy() throws RpcException, IOException, Failure, InterruptedException {
        if (!replicator.isReplaying()) {
            return;
        }
        try {
            boolean compares = nextComparison.isOver();
            // First, because it frees space that the others may need.
            replicator.copyCompaction();
            boolean withTtls = compares || nextTtls.isOver();
            replicator.copyLeases(withTtls);
            nextTtls = withTtls ? Deadline.after(TTL_INTERVAL) : nextTtls;
            if (compares) {
                compare();
            }
        } catch (Target.BusyException e) {
            // The next round tries again.
        }
    }

    private void compare() throws RpcException, IOException, Failure, InterruptedException {
        Duration interval = context.flags().duration("compare-interval");
        replicator.catchUp();
        nextComparison = Deadline.after(interval);
        if (replicator.compareHashes(List.of(context.target()))) {
            context.workspace().log(context.metrics().line());
        } else {
            nextComparison = Deadline.after(interval.dividedBy(10));
        }
    }
}
