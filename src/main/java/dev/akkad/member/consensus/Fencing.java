package dev.akkad.member.consensus;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.lineage.Lineage;
import dev.akkad.member.ExitReason;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.PeerHistories;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.witness.WitnessClient;
import dev.akkad.member.witness.WitnessStore;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.WitnessState;
import dev.akkad.store.RestoreArea;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the witness before a forced or restored member takes part. A member of the former pair could otherwise return,
 * take over, and serve a second history.
 */
record Fencing(Supplier<Behavior<RaftCommand>> next, Membership membership, RaftRecovery recovery) {
    private static final Logger LOG = LoggerFactory.getLogger(Fencing.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String REFUSAL = "cannot fence the witness: %s. A member of the former pair could return and"
            + " take writes of its own. Repair that, or stop the former members for good and add --force-without-fence";

    private record Fenced(@Nullable Throwable failure) implements RaftCommand.Internal {}

    static Behavior<RaftCommand> before(Supplier<Behavior<RaftCommand>> next, RaftLog log, RaftRecovery recovery) {
        PeerState peerState = recovery.peerState();
        boolean isForced = recovery.raftState().mustForceNewCluster();
        Lineage lineage = peerState.histories.lineage();
        boolean isAsRestored = lineage.kind() == Lineage.Kind.RESTORED && log.lastIndex() <= RestoreArea.INDEX;
        WitnessState recorded = log.membership().witness();
        boolean beginsHistory = isForced || isAsRestored;
        if (!beginsHistory || peerState.pair.store().isEmpty() && !recorded.exists()) {
            return next.get();
        }
        Fencing fencing = new Fencing(next, log.membership(), recovery);
        if (!isAsRestored) {
            return fencing.fence(witness ->
                    recorded.exists() ? witness.fenceAll(Set.of(recorded.id())) : witness.fenceIdsOf(lineage));
        }
        boolean servesAlone = isForced || log.membership().voters().size() == 1;
        return servesAlone ? fencing.fenceAfterRestore() : fencing.awaitRestoredPeer();
    }

    /** If only the lost member of a pair was restored, its fence would stop the survivor, which has the only copy. */
    private Behavior<RaftCommand> awaitRestoredPeer() {
        PeerHistories histories = recovery.peerState().histories;
        LOG.warn("waiting for another member that was restored from this snapshot. If the other member of the pair"
                + " still serves, restore and force nothing, and replace this one");
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(RaftMember.AskAgain.INSTANCE, POLL);
            return recovery.waiting(RaftRecovery.on(RaftMember.AskAgain.class, again -> {
                List<Lineage> restored = membership.voters().stream()
                        .flatMap(voter -> histories.announcedBy(voter).stream())
                        .filter(theirs -> theirs.snapshot() == histories.snapshot())
                        .toList();
                if (restored.isEmpty()) {
                    return Behaviors.same();
                }
                timers.cancelAll();
                // A history that has its id has fenced the witness already, and may be using it by now.
                return restored.stream().anyMatch(Lineage::hasId) ? next.get() : fenceAfterRestore();
            }));
        });
    }

    /** A snapshot does not say which histories have followed it. */
    private Behavior<RaftCommand> fenceAfterRestore() {
        return fence(witness -> witness.fenceAll(Set.of()));
    }

    private Behavior<RaftCommand> fence(Function<WitnessClient, CompletableFuture<Void>> request) {
        Optional<WitnessStore> store = recovery.peerState().pair.store();
        if (store.isEmpty()) {
            return withoutFence("--witness-file is missing");
        }
        LOG.warn("fencing the witness, so that no member of a former pair goes on alone");
        return Behaviors.setup(context -> {
            context.pipeToSelf(request.apply(new WitnessClient(store.get())), (done, failure) -> new Fenced(failure));
            return recovery.waiting(RaftRecovery.on(Fenced.class, fenced -> {
                Throwable failure = fenced.failure();
                return failure == null ? next.get() : withoutFence(WitnessClient.textOf(failure));
            }));
        });
    }

    private Behavior<RaftCommand> withoutFence(String why) {
        if (recovery.peerState().pair.isFenceOptional()) {
            LOG.warn("going on without a fence, so no former member may ever start again: {}", why);
            return next.get();
        }
        return recovery.end(ExitReason.REFUSED, REFUSAL.formatted(why));
    }
}
