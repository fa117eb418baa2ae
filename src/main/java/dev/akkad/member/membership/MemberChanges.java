package dev.akkad.member.membership;

import akka.actor.typed.ActorRef;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.member.consensus.pair.PairRules;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerHeap;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's queue of requested membership changes. Each is authorized and validated once, after all earlier changes
 * are applied. So the log holds only valid changes, and Raft and the state machine never disagree about the membership.
 */
public final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

    private static final int WAITING_MAX = 64;

    /** The share of the leader's log that a learner needs before it can be promoted, as in etcd. */
    private static final double READY_SHARE = 0.9;

    /** @param readIndex covers all that was committed when the request arrived, also by a follower */
    private record Waiting(long from, PeerMessage.ChangeAsked asked, long readIndex) {}

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final PeerState peerState;
    private final ActorRef<GuardianCommand> guardian;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long underWay;

    public MemberChanges(
            MemberEnvironment env, MachineState machineState, PeerState peerState, ActorRef<GuardianCommand> guardian) {
        this.env = env;
        this.machineState = machineState;
        this.peerState = peerState;
        this.guardian = guardian;
    }

    /** Queues a request unless it is a duplicate or the queue is full; the sender retries. */
    public void ask(long from, PeerMessage.ChangeAsked asked, Raft raft) {
        boolean isKnown = asked.id() == underWay
                || waiting.stream().anyMatch(other -> other.asked().id() == asked.id());
        if (!isKnown && waiting.size() < WAITING_MAX) {
            waiting.add(new Waiting(from, asked, raft.readIndex()));
        }
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The Raft input for the next queued change, null = none now. */
    public @Nullable Input next(Raft raft) {
        Machine machine = machineState.machine();
        if (raft.leader() != raft.id()) {
            waiting.clear(); // the senders retry with the next leader
            underWay = 0;
            return null;
        }
        if (machine == null || !raft.isReadyForChange() || !isUpToDate(machine, raft)) {
            return null;
        }
        underWay = 0;
        while (!waiting.isEmpty() && knowsPermissions(machine, raft, waiting.element())) {
            Waiting first = waiting.remove();
            EtcdError unauthorized = machine.refusal(caller(machine, first), Privilege.ROOT);
            EtcdError refusal = unauthorized != null ? unauthorized : refusal(raft, machine, first.asked());
            if (refusal == null) {
                return input(raft, first.asked());
            }
            refuse(first, refusal, machine.appliedIndex());
        }
        return null;
    }

    /** Whether the state machine has applied every membership change in the log. */
    private static boolean isUpToDate(Machine machine, Raft raft) {
        return machine.appliedIndex() >= Math.max(raft.lastConfigIndex(), raft.firstIndex() - 1);
    }

    /** Whether every change of users and roles that was acknowledged before the request is applied here. */
    private static boolean knowsPermissions(Machine machine, Raft raft, Waiting request) {
        return machine.hasApplied(raft.term(), request.readIndex());
    }

    private static Principal caller(Machine machine, Waiting request) {
        return machine.forwardedBy(request.from(), request.asked().caller());
    }

    private @Nullable EtcdError refusal(Raft raft, Machine machine, PeerMessage.ChangeAsked asked) {
        if (mayUndoLaterUpdate(raft, machine, asked)) {
            return EtcdError.TIMEOUT; // "outcome unknown"; a member that applies the first entry answers from that
        }
        MemberChange change = asked.change();
        Optional<EtcdError> ofPair = pairRefusal(raft, machine, change);
        if (ofPair.isPresent()) {
            return ofPair.get();
        }
        boolean isEnough = !asked.strict() || machine.hasEnoughStarted(change);
        boolean isLastVoter = asked.kind() == MemberChange.Kind.REMOVE
                && raft.membership().voters().equals(Set.of(asked.memberId()));
        if (asked.kind() != MemberChange.Kind.PROMOTE) {
            return isEnough && !isLastVoter ? machine.validate(change).orElse(null) : EtcdError.NOT_ENOUGH_STARTED;
        }
        EtcdError error = machine.validate(change).orElse(null);
        if (error == null && (!isInSync(raft, asked.memberId()) || wouldPairUnnamed(raft, machine, asked.memberId()))) {
            return EtcdError.LEARNER_NOT_READY;
        }
        if (error == null && hasTooSmallHeap(machine, asked.memberId())) {
            return EtcdError.LEARNER_HEAP_TOO_SMALL;
        }
        return error == null && !isEnough ? EtcdError.NOT_ENOUGH_STARTED : error;
    }

    private Optional<EtcdError> pairRefusal(Raft raft, Machine machine, MemberChange change) {
        return raft.membership().witness().exists() && machine.validate(change).isEmpty()
                ? PairRules.refusal(
                        raft.pairView(), change, env.settings().timing().heartbeatTicks())
                : Optional.empty();
    }

    /** If it took over and lost its disk, its peer would think it new, and admit it again under the same id. */
    private static boolean wouldPairUnnamed(Raft raft, Machine machine, long learner) {
        return raft.membership().witness().exists()
                && machine.members().stream().anyMatch(member -> member.id() == learner && !member.isStarted());
    }

    /** A learner that is no smaller than the leader sets no new limit, so a full cluster can replace its members. */
    private boolean hasTooSmallHeap(Machine machine, long learner) {
        HeapPlan own = env.heap().plan();
        return env.settings().limits().heap().isEnforced()
                && PeerHeap.of(peerState, learner, env.clock().monotonicMillis())
                        .filter(heap -> heap.plan().heapBytes() < own.heapBytes() - HeapPlan.HEAP_PER_ENTRY)
                        .filter(heap -> heap.plan()
                                .isNearLimit(heap.dataBytes(machine.heap().bytes())))
                        .isPresent();
    }

    /**
     * A retried add, remove or promote fails validation. A retried update stays valid and could undo a later one, so it
     * is refused if the log since the client's request contains its ID, or no longer reaches back that far.
     */
    private static boolean mayUndoLaterUpdate(Raft raft, Machine machine, PeerMessage.ChangeAsked asked) {
        boolean altersUrls = asked.kind() == MemberChange.Kind.UPDATE
                && machine.members().stream()
                        .anyMatch(record -> record.id() == asked.memberId()
                                && !record.peerUrls().equals(asked.peerUrls()));
        if (!altersUrls) {
            return false;
        }
        if (asked.after() != 0 && asked.after() + 1 < raft.firstIndex()) {
            return true;
        }
        return raft.configEntriesAfter(asked.after()).stream()
                .map(entry -> ConfigChange.decode(entry.data()))
                .anyMatch(change -> change.type() == ConfigChange.Type.UPDATE
                        && MemberChange.requestId(change.context()) == asked.id());
    }

    private boolean isInSync(Raft raft, long learner) {
        if (peerState.replicas.contains(learner) && !raft.recentlyActive(learner)) {
            return false; // with a full disk it would not learn of its promotion
        }
        return raft.matchIndex(learner) >= READY_SHARE * raft.matchIndex(raft.id());
    }

    private Input input(Raft raft, PeerMessage.ChangeAsked asked) {
        boolean leaves = asked.kind() == MemberChange.Kind.REMOVE && asked.memberId() == raft.id();
        if (leaves) {
            // The leader must not be the only member that knows of its own removal. It transfers leadership first, and
            // the request is retried with its successor.
            return new Input.TransferLeadership(raft.heir());
        }
        underWay = asked.id();
        return new Input.ProposeChange(new ConfigChange(
                type(asked.kind()), asked.memberId(), asked.change().context(asked.id())));
    }

    private void refuse(Waiting refused, EtcdError error, long appliedIndex) {
        PeerMessage.ChangeRefused refusal =
                new PeerMessage.ChangeRefused(refused.asked().id(), error, appliedIndex);
        if (refused.from() == env.settings().memberId()) {
            guardian.tell(new GuardianCommand.FromPeer(refused.from(), refusal));
        } else {
            peerState.send(refused.from(), refusal);
        }
    }

    private static ConfigChange.Type type(MemberChange.Kind kind) {
        return switch (kind) {
            case ADD -> ConfigChange.Type.ADD_VOTER;
            case ADD_LEARNER -> ConfigChange.Type.ADD_LEARNER;
            case PROMOTE -> ConfigChange.Type.PROMOTE;
            case REMOVE -> ConfigChange.Type.REMOVE;
            case UPDATE -> ConfigChange.Type.UPDATE;
        };
    }

    public void dropped(ConfigChange change) {
        LOG.warn("membership change dropped: {}", change.type());
    }
}
