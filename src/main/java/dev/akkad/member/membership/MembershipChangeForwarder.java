package dev.akkad.member.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.pending.ChangeRequests;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.ForwarderCommand.Look;
import dev.akkad.member.membership.ForwarderCommand.Refused;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.RaftCommand;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Forwards local clients' membership changes to the leader, and retries until the change is applied here or the leader
 * refuses it.
 *
 * <p>A retry may be refused only because the first attempt succeeded. So a refusal counts only once this member has
 * applied everything that the leader had applied when it refused.
 */
public final class MembershipChangeForwarder extends AbstractBehavior<ForwarderCommand> {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final PeerState peerState;
    private final ActorRef<RaftCommand> raft;
    private final TimerScheduler<ForwarderCommand> timers;
    private final SortedMap<Long, PeerMessage.ChangeRefused> refusals = new TreeMap<>();

    public static Behavior<ForwarderCommand> create(
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            InFlight inFlight,
            PeerState peerState,
            ActorRef<RaftCommand> raft) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new MembershipChangeForwarder(
                context, timers, env, raftState, machineState, inFlight, peerState, raft)));
    }

    private MembershipChangeForwarder(
            ActorContext<ForwarderCommand> context,
            TimerScheduler<ForwarderCommand> timers,
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            InFlight inFlight,
            PeerState peerState,
            ActorRef<RaftCommand> raft) {
        super(context);
        this.env = env;
        this.raftState = raftState;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.peerState = peerState;
        this.raft = raft;
        this.timers = timers;
        timers.startSingleTimer(Look.NOW, RETRY_INTERVAL); // for changes that a previous incarnation left
    }

    @Override
    public Receive<ForwarderCommand> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Look.NOW, this::onLook)
                .onMessage(Refused.class, this::onRefused)
                .build();
    }

    private Behavior<ForwarderCommand> onLook() {
        inFlight.changes.wanted().forEach(this::forward);
        refusals.keySet()
                .retainAll(inFlight.changes.wanted().stream()
                        .map(ChangeRequests.Waiting::id)
                        .toList());
        if (!inFlight.changes.wanted().isEmpty() && !timers.isTimerActive(Look.NOW)) {
            timers.startSingleTimer(Look.NOW, RETRY_INTERVAL);
        }
        return this;
    }

    /** Only its own change goes on. If each refusal repeated all changes, their refusals would multiply. */
    private Behavior<ForwarderCommand> onRefused(Refused refused) {
        for (ChangeRequests.Waiting waiting : inFlight.changes.wanted()) {
            if (waiting.id() == refused.refusal().id()) {
                refusals.put(waiting.id(), refused.refusal());
                forward(waiting);
            }
        }
        return this;
    }

    private void forward(ChangeRequests.Waiting waiting) {
        PeerMessage.ChangeRefused refusal = refusals.get(waiting.id());
        if (refusal == null && isOverdue(waiting)) {
            inFlight.changes.complete(waiting.id(), new Outcome.Refused(EtcdError.NO_LEADER));
        } else if (refusal == null) {
            ask(waiting);
        } else if (refusal.appliedIndex() <= machineState.appliedIndex()) {
            inFlight.changes.complete(waiting.id(), new Outcome.Refused(refusal.error()));
        }
    }

    /** As in etcd, only a promotion gives up waiting for a leader. */
    private boolean isOverdue(ChangeRequests.Waiting waiting) {
        long waited = env.clock().monotonicMillis() - waiting.startedMillis();
        return waiting.change().kind() == MemberChange.Kind.PROMOTE
                && raftState.view().leader() == 0
                && waited
                        >= env.settings()
                                .timing()
                                .requestTimeout()
                                .minus(RETRY_INTERVAL)
                                .toMillis();
    }

    private void ask(ChangeRequests.Waiting waiting) {
        long leader = raftState.view().leader();
        PeerMessage.ChangeAsked asked = new PeerMessage.ChangeAsked(
                waiting.id(),
                waiting.change().kind(),
                waiting.change().memberId(),
                waiting.change().peerUrls(),
                waiting.strict(),
                waiting.after(),
                waiting.caller());
        if (leader == env.settings().memberId()) {
            raft.tell(new RaftCommand.AskChange(leader, asked));
        } else if (leader != 0) {
            peerState.send(leader, asked);
        }
    }
}
