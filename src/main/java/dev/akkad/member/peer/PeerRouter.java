package dev.akkad.member.peer;

import akka.actor.typed.ActorRef;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.raft.Message;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes peer messages and passes each to its actor: frequent ones on the transport's thread, the others on
 * {@link PeerState#codecThread()}. Undecodable payloads and Raft messages with the wrong sender or receiver are
 * dropped; Raft retries.
 */
public final class PeerRouter implements PeerTransport.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRouter.class);

    private final long self;
    private final ActorRef<RaftCommand> raft;
    private final ActorRef<GuardianCommand> guardian;
    private final MemberEnvironment env;
    private final MemberContext member;
    private final PeerState peerState;
    private final OldPeers oldPeers;
    private final HistoryGuard histories;
    private final ActorRef<PeerProbe.Command> probe;

    public PeerRouter(
            MemberContext member,
            ActorRef<RaftCommand> raft,
            ActorRef<GuardianCommand> guardian,
            ActorRef<PeerProbe.Command> probe) {
        this.self = member.env().settings().memberId();
        this.raft = raft;
        this.guardian = guardian;
        this.env = member.env();
        this.member = member;
        this.peerState = member.peerState();
        this.oldPeers = new OldPeers(member);
        this.histories = new HistoryGuard(member, guardian);
        this.probe = probe;
    }

    @Override
    public void receive(long from, Bytes payload) {
        PeerMessage message = PeerCodec.decodeQuickly(payload);
        if (message != null) {
            route(from, message);
        } else {
            peerState.codecThread().execute(() -> decodeAndRoute(from, payload));
        }
    }

    private void route(long from, PeerMessage message) {
        if (oldPeers.refuses(from, message)) {
            return;
        }
        peerState.connections.met(from, env.clock());
        if (message instanceof PeerMessage.RaftBatch batch) {
            List<Message> genuine = new ArrayList<>(batch.messages().size());
            for (Message each : batch.messages()) {
                if (each.from() == from && each.to() == self) {
                    genuine.add(each);
                }
            }
            if (genuine.size() < batch.messages().size()) {
                env.dropped(Reason.MISADDRESSED, from);
            }
            if (histories.admits(from, batch)) {
                raft.tell(new RaftCommand.FromPeer(genuine));
            }
        } else if (message instanceof PeerMessage.RoundTrip trip) {
            onRoundTrip(from, trip);
        } else if (message instanceof PeerMessage.RemovedByForce || histories.admits(from, message)) {
            guardian.tell(new GuardianCommand.FromPeer(from, message));
        }
    }

    private void decodeAndRoute(long from, Bytes payload) {
        try {
            route(from, PeerCodec.decode(payload));
        } catch (CodecException e) {
            env.meters().peers().receiveFailures.of(Long.toHexString(from)).increment();
            env.dropped(Reason.MALFORMED, from);
            LOG.warn(
                    "dropped {} undecodable bytes from {}: {}",
                    payload.length(),
                    Long.toHexString(from),
                    e.getMessage());
        }
    }

    /** A member that was removed while it was down learns this from any peer that it contacts. */
    @Override
    public void turnedAway(long from) {
        echo(from, PeerMessage.RoundTrip.UNTIMED); // first, so that a member of another history does not believe it
        peerState.send(from, new PeerMessage.YouAreRemoved());
        Machine machine = member.machineState().opened();
        if (machine != null && machine.lineage().kind() == Lineage.Kind.FORCED) {
            peerState.send(
                    from, new PeerMessage.RemovedByForce(machine.lineage().encode()));
        }
    }

    /**
     * The peer may want this member's successor. If all the peers that this member knows were replaced too, only a ping
     * to this one gets it {@link #turnedAway}. Without a history's id, it could not tell whose removal to believe.
     */
    @Override
    public void misaddressed(long from) {
        if (member.raftState().view().leader() == 0
                && peerState.histories.lineage().hasId()) {
            peerState.send(from, PeerProbe.roundTrip(member, PeerMessage.RoundTrip.UNTIMED, false));
        }
    }

    @Override
    public void disconnected(long peer) {
        peerState.connections.broke(peer);
    }

    @Override
    public void suspect(long peer, boolean isSuspected) {
        if (env.settings().timing().fastFailover()) {
            raft.tell(new RaftCommand.Suspect(peer, isSuspected));
        }
    }

    /** Echoes on the transport's thread, so that the round trip measures the network and not an actor's mailbox. */
    private void onRoundTrip(long from, PeerMessage.RoundTrip trip) {
        if (!trip.echo()) {
            echo(from, trip.sentNanos());
        }
        if (histories.admitsPing(from, trip)) {
            onAnnouncement(from, trip);
        }
    }

    private void echo(long to, long sentNanos) {
        peerState.send(to, PeerProbe.roundTrip(member, sentNanos, true));
    }

    private void onAnnouncement(long from, PeerMessage.RoundTrip trip) {
        peerState.replicas.told(from, trip.replica()); // first, or its size limit would count for a moment
        peerState.sizes.told(from, trip.entryBytesMax());
        member.raftState().stall().told(from, trip.stalled());
        peerState.priorities.told(from, trip.candidacy(), env.clock().monotonicMillis());
        peerState.distances.told(from, trip.majorityMicros());
        if (trip.echo()) {
            probe.tell(new PeerProbe.Echoed(from, trip.sentNanos(), env.clock().monotonicNanos(), trip.wallMillis()));
        }
    }
}
