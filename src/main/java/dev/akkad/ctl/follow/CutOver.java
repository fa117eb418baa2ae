package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.input.FileText;
import dev.akkad.wire.pb.etcdserverpb.HashKVResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** {@code follow --cut-over} and {@code --abort}. Everything slow is done before clients wait, or after. */
final class CutOver {
    static final String STOP_SOURCE =
            "Stop the source now: it still answers reads and keep-alives. Never disarm its alarm.";

    /** With default timing. */
    private static final Duration ETCD_REQUEST_TIMEOUT = Duration.ofSeconds(7);

    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int COMPARISONS_MAX = 5;

    private final Context context;
    private final Cluster source;
    private final Cluster target;
    private final long attempt = StandbyCommands.newStateId();

    CutOver(Context context) {
        this.context = context;
        this.source = context.source();
        this.target = context.target();
    }

    void abort() throws RpcException, Failure, InterruptedException {
        context.print(
                switch (context.resolve()) {
                    case NONE -> "No cut-over is in progress: the source serves.";
                    case ABORTED -> "Aborted the cut-over: the source serves.";
                    case COMPLETED -> throw new Failure(Failure.ERROR, "too late to abort: the target serves");
                });
    }

    void run() throws RpcException, IOException, Failure, InterruptedException {
        if (context.resolve() == Handover.Result.COMPLETED) {
            context.print("The cut-over is complete: the target serves.");
        } else {
            context.handover().requireNoAlarms();
            try (Follower follower = context.follower(OptionalLong.of(attempt))) {
                prepare(follower);
                handOver(follower);
            }
        }
        if (source.hasStandbyState()) {
            verify();
            return;
        }

        try (Stragglers stragglers = new Stragglers(context)) {
            verify();
            if (context.flags().isSet("no-wait")) {
                context.print(STOP_SOURCE);
            } else {
                stragglers.awaitStopOfSource();
            }
        }
    }

    private void prepare(Follower follower) throws RpcException, IOException, Failure, InterruptedException {
        Preconditions.requireSafeFence(context);
        List<Cluster> voters = target.connectToMembers();
        if (source.hasStandbyState()) {
            source.connectToMembers();
        }
        Preconditions.requireFronts(context);
        for (Deadline deadline = Deadline.after(PREPARE_TIMEOUT);
                !isPrepared(follower, voters);
                Deadline.after(PAUSE).await()) {
            if (deadline.isOver()) {
                throw new Failure(
                        Failure.ERROR, "cannot replay: a cluster fails, or another cut-over holds the target");
            }
        }
    }

    /** @return false if the replay has not begun, or was interrupted */
    private boolean isPrepared(Follower follower, List<Cluster> voters)
            throws RpcException, IOException, Failure, InterruptedException {
        if (!follower.isReplaying()) {
            return false;
        }
        try {
            follower.catchUp();
            follower.copyAccounts();
            Preconditions.requireUsableTokens(context);
            compareHashes(follower, voters);
            follower.copyLeases(true);
            follower.copyCompaction();
            awaitLowLag(follower);
            return true;
        } catch (Target.BusyException e) {
            return false;
        }
    }

    private void compareHashes(Follower follower, List<Cluster> voters)
            throws RpcException, IOException, Failure, InterruptedException {
        for (int tries = 1; !follower.compareHashes(voters); tries++) {
            if (tries == COMPARISONS_MAX) {
                throw new Failure(Failure.ERROR, "cannot compare the hashes: compactions keep coming in between");
            }
            Deadline.after(PAUSE.multipliedBy(1L << tries)).await();
        }
        context.workspace().log(context.metrics().line());
    }

    private void awaitLowLag(Follower follower) throws RpcException, IOException, Failure, InterruptedException {
        Duration lagMax = context.flags().duration("max-lag");
        for (Deadline deadline = Deadline.after(PREPARE_TIMEOUT); !deadline.isOver(); ) {
            follower.copyLeases(false);
            Deadline inTime = Deadline.after(lagMax);
            follower.catchUp();
            if (!inTime.isOver()) {
                return;
            }
        }
        throw new Failure(Failure.ERROR, "the lag stays above " + lagMax.toMillis() + " ms")
                .withHint("akkadctl: cut over when there are fewer writes, or raise --max-lag");
    }

    private void handOver(Follower follower) throws Failure, InterruptedException {
        long began = System.nanoTime();
        try {
            follower.limitTo(Deadline.after(context.flags().duration("hold-timeout")));
            context.handover().run(attempt, follower::drain);
            follower.limitTo(Deadline.NEVER);
        } catch (RpcException | IOException | Failure | InterruptedException e) {
            follower.limitTo(Deadline.NEVER);
            requireCompleted(e);
        }
        context.print("Cut over in %d ms: the target serves."
                .formatted(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began)));
    }

    private void requireCompleted(Exception cause) throws Failure, InterruptedException {
        String reason = cause instanceof InterruptedException ? "interrupted" : FileText.of(cause);
        try {
            if (context.resolve() != Handover.Result.COMPLETED) {
                if (cause instanceof RpcException && !source.hasStandbyState()) {
                    liftLateFence();
                }
                throw new Failure(Failure.ERROR, "aborted the cut-over, and the source serves: " + reason);
            }
        } catch (RpcException e) {
            throw new Failure(
                            Failure.ERROR,
                            "the cut-over failed (" + reason + "), and so did its abort: " + e.getMessage())
                    .withHint("akkadctl: clients may be waiting; run this command again, with --cut-over or --abort");
        }
    }

    /** An alarm whose call has failed may still be committed. */
    private void liftLateFence() throws RpcException, InterruptedException {
        for (Deadline settled = Deadline.after(ETCD_REQUEST_TIMEOUT); !settled.isOver(); ) {
            settled.within(Duration.ofSeconds(1)).await();
            context.handover().liftFenceOfAborted(attempt);
        }
    }

    /** Covers the revisions since the comparison before the cut-over. */
    private void verify() throws Failure, InterruptedException {
        try {
            HashKVResponse last = source.currentMember().hash(0);
            context.print(
                    Hashes.compare(last, target)
                            ? "The hashes are equal at the source's last revision, " + last.getHashRevision() + "."
                            : "The source's last revision is compacted, so its hashes cannot be compared.");
        } catch (RpcException e) {
            throw new Failure(
                            Failure.ERROR,
                            "the target serves, but the last hashes were not compared: " + e.getMessage())
                    .withHint("akkadctl: run this command again");
        } catch (Failure e) {
            throw e.withHint("akkadctl: the target already serves; keep the source's data to find the difference");
        }
    }
}
