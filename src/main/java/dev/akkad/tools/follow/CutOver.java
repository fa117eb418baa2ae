package dev.akkad.tools.follow;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** {@code follow --cut-over}. Everything slow is done before clients wait, or after. */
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
    private final long attempt = StandbyCalls.newStateId();

    CutOver(Context context) {
        this.context = context;
        this.source = context.source();
        this.target = context.target();
    }

    void run() throws RpcException, IOException, Refusal, Failure, InterruptedException {
        Optional<Replicator.Drained> drained = Optional.empty();
        if (context.resolve() == CutOverProtocol.Result.COMPLETED) {
            context.print("The cut-over is complete: the target serves.");
        } else {
            var unused = context.protocol().attempt(attempt); // refuses before the slower checks
            drained = cutOver();
        }
        if (source.hasStandbyState()) {
            verify();
            return;
        }

        FenceKeeper keeper = drained.isPresent()
                ? new FenceKeeper(drained.get(), context.workspace())
                : FenceKeeper.afterEarlierCommand(context);
        keeper.check(source, target);
        try (Stragglers stragglers = new Stragglers(context, keeper)) {
            verify();
            if (context.flags().isSet("no-wait")) {
                keeper.check(source, target);
                context.print(STOP_SOURCE);
            } else {
                stragglers.awaitStopOfSource();
            }
        }
        keeper.requireNothingMissed();
    }

    /** @return empty if the response to the decision was lost */
    private Optional<Replicator.Drained> cutOver()
            throws RpcException, IOException, Refusal, Failure, InterruptedException {
        try (Checks checks = new Checks(context);
                Replicator replicator = context.replicator(OptionalLong.of(attempt))) {
            checks.require(EnumSet.complementOf(EnumSet.of(Check.STATE, Check.DATA, Check.USERS, Check.TOKENS)));
            for (Deadline deadline = Deadline.after(PREPARE_TIMEOUT);
                    !isPrepared(replicator, checks);
                    Deadline.after(PAUSE).await()) {
                if (deadline.isOver()) {
                    throw Failure.error("cannot replay: a cluster fails, or another cut-over holds the target");
                }
            }
            return switchOver(replicator, checks);
        }
    }

    /** @return false if the replay has not begun, or was interrupted */
    private boolean isPrepared(Replicator replicator, Checks checks)
            throws RpcException, IOException, Failure, InterruptedException {
        if (!replicator.isReplaying()) {
            return false;
        }
        try {
            replicator.copyUsers();
            replicator.catchUp();
            checks.require(EnumSet.of(Check.USERS, Check.TOKENS)); // both need the users
            compareHashes(
                    replicator,
                    checks.target().voters().stream().map(Roster.Node::client).toList());
            replicator.copyLeases(true);
            replicator.copyCompaction();
            awaitLowLag(replicator);
            return true;
        } catch (Target.BusyException e) {
            return false;
        }
    }

    private void compareHashes(Replicator replicator, List<Cluster> voters)
            throws RpcException, IOException, Failure, InterruptedException {
        for (int tries = 1; !replicator.compareHashes(voters); tries++) {
            if (tries == COMPARISONS_MAX) {
                throw Failure.error("cannot compare the hashes: compactions keep coming in between");
            }
            Deadline.after(PAUSE.multipliedBy(1L << tries)).await();
        }
        context.workspace().log(context.metrics().line());
    }

    private void awaitLowLag(Replicator replicator) throws RpcException, IOException, Failure, InterruptedException {
        Duration lagMax = context.flags().duration("max-lag");
        for (Deadline deadline = Deadline.after(PREPARE_TIMEOUT); !deadline.isOver(); ) {
            replicator.copyLeases(false);
            Deadline inTime = Deadline.after(lagMax);
            replicator.catchUp();
            if (!inTime.isOver()) {
                return;
            }
        }
        throw Failure.error("the lag stays above " + lagMax.toMillis() + " ms")
                .withHint("akkadctl: cut over when there are fewer writes, or raise --max-lag");
    }

    private Optional<Replicator.Drained> switchOver(Replicator replicator, Checks checks)
            throws Refusal, Failure, InterruptedException {
        long began = System.nanoTime();
        Optional<Replicator.Drained> drained = Optional.empty();
        try {
            replicator.limitTo(Deadline.after(context.flags().duration("hold-timeout")));
            drained = Optional.of(takeSteps(replicator, checks));
            replicator.limitTo(Deadline.NEVER);
        } catch (RpcException | IOException | Refusal | Failure | InterruptedException e) {
            replicator.limitTo(Deadline.NEVER);
            requireCompleted(e);
        }
        context.print("Cut over in %d ms: the target serves."
                .formatted(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began)));
        return drained;
    }

    private Replicator.Drained takeSteps(Replicator replicator, Checks checks)
            throws RpcException, IOException, Refusal, Failure, InterruptedException {
        CutOverProtocol<RpcException>.Attempt steps = new CutOverProtocol<>(
                        new ClusterParty(source, checks.source().nodes()),
                        new ClusterParty(target, checks.target().nodes()),
                        StandbyCalls::newStateId)
                .attempt(attempt);
        steps.hold();
        // Whoever is connected to the source once all fronts are closed would be left behind.
        if (source.hasStandbyState()) {
            steps.fence();
            checks.requireNoClients();
        } else {
            checks.requireNoClients();
            steps.fence();
        }
        Replicator.Drained drained = replicator.drain();
        steps.decide();
        return drained;
    }

    private void requireCompleted(Exception cause) throws Refusal, Failure, InterruptedException {
        String reason = cause instanceof InterruptedException
                ? "interrupted"
                : cause instanceof RpcException call ? Task.describe(call) : FileText.of(cause);
        try {
            if (context.resolve() != CutOverProtocol.Result.COMPLETED) {
                if (cause instanceof RpcException && !source.hasStandbyState()) {
                    liftLateFence();
                }
                throw Failure.error("aborted the cut-over, and the source serves: " + reason)
                        .withHint(cause instanceof Failure failure ? failure.hint() : "");
            }
        } catch (RpcException e) {
            throw Failure.error("the cut-over failed (" + reason + "), and so did its abort: " + Task.describe(e))
                    .withHint("akkadctl: clients may be waiting; run this command again, or abort it:"
                            + context.advice().follow("--abort"));
        }
    }

    /** An alarm whose call has failed may still be committed. */
    private void liftLateFence() throws RpcException, InterruptedException {
        for (Deadline settled = Deadline.after(ETCD_REQUEST_TIMEOUT); !settled.isOver(); ) {
            settled.within(Duration.ofSeconds(1)).await();
            context.protocol().liftFenceOfAborted(attempt);
        }
    }

    /** Covers the revisions since the comparison before the cut-over. */
    private void verify() throws Failure, InterruptedException {
        try (Roster roster = Roster.of(target)) {
            HashKVResponse last = source.currentMember().hash(0);
            if (last.getHashRevision() > target.revision()) {
                throw Target.diverged("the source has taken writes up to revision " + last.getHashRevision());
            }
            boolean isCompared = !roster.voters().isEmpty();
            for (Roster.Node voter : roster.voters()) {
                isCompared &= Hashes.compare(last, voter.client());
            }
            context.print(
                    isCompared
                            ? "The hashes are equal at the source's last revision, " + last.getHashRevision() + "."
                            : "The source's last revision is compacted, so its hashes cannot be compared.");
        } catch (RpcException e) {
            throw Failure.error("the target serves, but the last hashes were not compared: " + e.getMessage())
                    .withHint("akkadctl: run this command again");
        }
    }
}
