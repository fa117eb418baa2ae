package dev.akkad.member.runtime.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.base.Bytes;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.raft.Input;
import dev.akkad.raft.Message;
import dev.akkad.raft.PairView;
import java.util.List;

/** Messages to {@code RaftMember}. */
public sealed interface RaftCommand {

    /** An answer to {@link PeerMessage.AmIKnown}. */
    record PeerKnows(long from, boolean started) implements RaftCommand {}

    /** Proposals wait in the intake. */
    enum Drain implements RaftCommand {
        INSTANCE
    }

    /** Campaign now unless a leader is known: an embedded cluster does not wait for its first election. */
    enum Campaign implements RaftCommand {
        INSTANCE
    }

    /** Reads wait in the intake. */
    enum DrainReads implements RaftCommand {
        INSTANCE
    }

    /** Messages of one peer, in order. */
    record FromPeer(List<Message> messages) implements RaftCommand {}

    /** Whether the process of {@code peer} seems to have exited. */
    record Suspect(long peer, boolean isSuspected) implements RaftCommand {}

    /** The state machine reports its applied index; feeding resumes after it. */
    record ApplyFrom(long applied, ActorRef<KeyspaceCommand> keyspace) implements RaftCommand {}

    /** The state machine has begun to open its store; {@link ApplyFrom} follows. */
    enum KeyspaceLoading implements RaftCommand {
        INSTANCE
    }

    /** A batch was applied up to {@code applied}; the store is durable up to {@code durable}. */
    record Applied(long applied, long durable) implements RaftCommand {}

    /** The store is now durable up to {@code durable}. */
    record StoreDurable(long durable) implements RaftCommand {}

    /** A command that only the leader of {@code term} may propose; dropped in any other case. */
    record ProposeInTerm(long term, List<Bytes> payloads) implements RaftCommand {}

    /** A membership change requested through member {@code from}, which may be this one. */
    record AskChange(long from, PeerMessage.ChangeAsked asked) implements RaftCommand {}

    /** A client wants {@code to} to lead; answered through {@code PendingRequests} under {@code id}. */
    record MoveLeader(long to, long id) implements RaftCommand {
        /** In place of a member: the successor that {@link HandOver} would choose. */
        public static final long HEIR = 0;
    }

    /** Transfers leadership to the best successor, if there is one, then runs {@code done}. */
    record HandOver(Runnable done) implements RaftCommand {}

    /** The member stops: writes the apply barrier, then runs {@code done}. */
    record Stop(Runnable done) implements RaftCommand {}

    record ViewPair(ActorRef<PairView> replyTo) implements RaftCommand {}

    /** One of the inputs that the rules of a pair decide on. */
    record StepPair(Input input) implements RaftCommand {}

    /** A snapshot transfer begins. */
    record SnapshotOpened(long to, long transfer, long index) implements RaftCommand {}

    /** A snapshot transfer ended. {@code index} 0 = it failed. */
    record SnapshotDelivered(long to, long transfer, long index, long term) implements RaftCommand {}

    /** The snapshot at {@code index} is complete and synced on the local disk. */
    record SnapshotReceived(long index) implements RaftCommand {}

    record SnapshotAcked(long from, PeerMessage.SnapshotAck ack) implements RaftCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends RaftCommand {}
}
