package dev.akkad.member.client.calls;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.ChangeRequests;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.membership.ForwarderCommand;
import dev.akkad.member.membership.HealthyPeers;
import dev.akkad.member.peer.PeerProbe;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberIds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Membership changes and leader transfers: the checks that this member can make locally before the leader is asked. */
public final class MembershipCalls {
    private static final long MILLIS_PER_SECOND = 1000;

    private final MemberContext member;
    private final MemberEnvironment env;
    private final RaftState raftState;
    private final InFlight inFlight;
    private final PeerState peerState;
    private volatile @Nullable ActorRef<ForwarderCommand> forwarder;
    private volatile @Nullable ActorRef<RaftCommand> raft;

    MembershipCalls(MemberContext member) {
        this.member = member;
        this.env = member.env();
        this.raftState = member.raftState();
        this.inFlight = member.inFlight();
        this.peerState = member.peerState();
    }

    public void connect(ActorRef<ForwarderCommand> changeForwarder, ActorRef<RaftCommand> raftMember) {
        forwarder = changeForwarder;
        raft = raftMember;
    }

    void change(Principal caller, MemberChange.Kind kind, long memberId, List<String> urls, Reply<Outcome> reply) {
        List<String> peerUrls = urls.stream().sorted().toList();
        boolean hasUrls = kind != MemberChange.Kind.REMOVE && kind != MemberChange.Kind.PROMOTE;
        Machine machine = member.machineState().machine();
        ActorRef<ForwarderCommand> target = forwarder;
        if (machine == null || target == null || inFlight.isStopping()) {
            refuse(reply, EtcdError.STOPPED);
        } else if (hasUrls && !PeerUrls.areValid(peerUrls)) {
            refuse(reply, EtcdError.MEMBER_URLS_INVALID);
        } else {
            boolean adds = kind == MemberChange.Kind.ADD || kind == MemberChange.Kind.ADD_LEARNER;
            long now = env.clock().wallMillis() / MILLIS_PER_SECOND;
            long id = adds && memberId == 0 ? MemberIds.added(peerUrls, now) : memberId;
            forward(
                    machine,
                    target,
                    caller,
                    new MemberChange(kind, id, kind == MemberChange.Kind.PROMOTE ? List.of() : peerUrls),
                    reply);
        }
    }

    private void forward(
            Machine machine,
            ActorRef<ForwarderCommand> target,
            Principal caller,
            MemberChange change,
            Reply<Outcome> reply) {
        boolean strict = env.settings().reconfiguration().strict();
        EtcdError refusal = strict ? strictRefusal(machine, change) : null;
        if (refusal != null) {
            refuse(reply, refusal);
            return;
        }
        long after = Math.max(1, raftState.view().committed()); // index 1 is always a leader's own entry
        inFlight.changes.register(new ChangeRequests.Waiting(
                env.nextId(), change, caller, strict, after, env.clock().monotonicMillis(), reply));
        target.tell(ForwarderCommand.Look.NOW);
    }

    /**
     * The strict reconfiguration check, on this member's view. The leader checks again before it appends the change.
     */
    private @Nullable EtcdError strictRefusal(Machine machine, MemberChange change) {
        if (change.kind() == MemberChange.Kind.PROMOTE) {
            return null; // the leader's errors, not a learner or not in sync, take precedence
        }
        if (!machine.hasEnoughStarted(change)) {
            return EtcdError.NOT_ENOUGH_STARTED;
        }
        boolean isHealthy = HealthyPeers.areEnough(
                raftState.asVoting(machine.members()),
                env.settings().memberId(),
                peerState.connections,
                env.clock().monotonicMillis(),
                change);
        return isHealthy ? null : EtcdError.UNHEALTHY;
    }

    void moveLeader(long to, Reply<Outcome> reply) {
        Machine machine = member.machineState().machine();
        ActorRef<RaftCommand> target = raft;
        if (machine == null || target == null || inFlight.isStopping()) {
            refuse(reply, EtcdError.STOPPED);
        } else if (!raftState.leads()) {
            refuse(reply, EtcdError.NOT_LEADER);
        } else if (!MemberRecord.voters(machine.members()).contains(to) || raftState.rejoining() == to) {
            refuse(reply, EtcdError.BAD_TRANSFEREE);
        } else if (to == env.settings().memberId()) {
            reply.complete(new Outcome.Done(new Response.Done(machine.revision())));
        } else {
            announceTransfer(to);
            transfer(target, to, reply);
        }
    }

    void resign(Reply<Outcome> reply) {
        ActorRef<RaftCommand> target = raft;
        if (target == null || inFlight.isStopping()) {
            refuse(reply, EtcdError.STOPPED);
        } else {
            transfer(target, RaftCommand.MoveLeader.HEIR, reply);
        }
    }

    /** Pings the next leader at once: an operator may stop this member right after the transfer. */
    private void announceTransfer(long to) {
        if (peerState.priorities.areInUse()) {
            peerState.priorities.transferBegins(to, env.clock().monotonicMillis());
            peerState.send(to, PeerProbe.roundTrip(member, PeerMessage.RoundTrip.UNTIMED, false));
        }
    }

    private void transfer(ActorRef<RaftCommand> target, long to, Reply<Outcome> reply) {
        long id = env.nextId();
        PendingRequests.Waiting waiting = new PendingRequests.Waiting(
                id, PendingRequests.Kind.TRANSFER, env.clock().monotonicMillis(), reply);
        if (inFlight.pending.register(waiting)) {
            target.tell(new RaftCommand.MoveLeader(to, id));
        }
    }

    private static void refuse(Reply<Outcome> reply, EtcdError error) {
        reply.complete(new Outcome.Refused(error));
    }
}
