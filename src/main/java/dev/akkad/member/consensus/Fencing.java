package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.lineage.Lineage;
import dev.akkad.member.ExitReason;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.MutableRaftState;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.witness.WitnessClient;
import dev.akkad.member.witness.WitnessStore;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.WitnessState;
import dev.akkad.store.RestoreArea;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the witness before a forced or restored member takes part. A member of the former pair could otherwise return,
 * take over, and serve a second history.
 */
final class Fencing {
    private static final Logger LOG = LoggerFactory.getLogger(Fencing.class);
    private static final String REFUSAL = "cannot fence the witness: %s. A member of the former pair could return and"
            + " take writes of its own. Repair that, or stop the former members for good and add --force-without-fence";

    private record Fenced(@Nullable Throwable failure) implements RaftCommand.Internal {}

    private Fencing() {}

    static Behavior<RaftCommand> before(
            Supplier<Behavior<RaftCommand>> next,
            RaftLog log,
            MutableRaftState raftState,
            PeerState peerState,
            ActorRef<GuardianCommand> guardian) {
        boolean isAsRestored =
                peerState.histories.lineage().kind() == Lineage.Kind.RESTORED && log.lastIndex() <= RestoreArea.INDEX;
        WitnessState recorded = log.membership().witness();
        Optional<WitnessStore> store = peerState.pair.store();
        boolean beginsHistory = raftState.mustForceNewCluster() || isAsRestored;
        if (!beginsHistory || store.isEmpty() && !recorded.exists()) {
            return next.get();
        }
        Function<String, Behavior<RaftCommand>> unfenced = why -> {
            if (peerState.pair.isFenceOptional()) {
                LOG.warn("going on without a fence, so no former member may ever start again: {}", why);
                return next.get();
            }
            guardian.tell(new GuardianCommand.Fatal(ExitReason.REFUSED, REFUSAL.formatted(why), null));
            return Behaviors.empty(); // the guardian ends the member
        };
        if (store.isEmpty()) {
            return unfenced.apply("--witness-file is missing");
        }
        return Behaviors.setup(context -> {
            Set<Long> expected = recorded.exists() ? Set.of(recorded.id()) : Set.of();
            context.pipeToSelf(
                    new WitnessClient(store.get()).fenceAll(expected), (done, failure) -> new Fenced(failure));
            return Behaviors.receive(RaftCommand.class)
                    .onMessage(Fenced.class, fenced -> {
                        Throwable failure = fenced.failure();
                        return failure == null ? next.get() : unfenced.apply(WitnessClient.textOf(failure));
                    })
                    .onAnyMessage(any -> Behaviors.same())
                    .onSignal(Terminated.class, stopped -> RaftRecovery.journalStopped(guardian, stopped))
                    .build();
        });
    }
}
