package dev.akkad.member.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.member.ExitReason;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.supervision.ActorKind;
import org.jspecify.annotations.Nullable;

/** Messages to {@code MemberGuardian}. */
public sealed interface GuardianCommand {

    record RaftStarted(ActorRef<RaftCommand> raft) implements GuardianCommand {}

    record KeyspaceStarted(ActorRef<KeyspaceCommand> keyspace) implements GuardianCommand {}

    record LeasesStarted(ActorRef<LeaseCommand> leases) implements GuardianCommand {}

    /** @param established the leader is this member, and an entry of its term is applied here */
    record LeadershipChanged(long term, long leader, boolean established) implements GuardianCommand {}

    /** The membership in the machine changed. */
    enum MembersChanged implements GuardianCommand {
        INSTANCE
    }

    /** The log begins after {@code index}: the machine must go on from the snapshot received there. */
    record AdoptSnapshot(long index) implements GuardianCommand {}

    /** No snapshot is to be adopted, and of those received only the one at {@code wanted} may still be, 0 = none. */
    record DiscardSnapshots(long wanted) implements GuardianCommand {}

    /** The member cannot go on. */
    record Fatal(ExitReason ending, String reason, @Nullable Throwable cause) implements GuardianCommand {}

    record FromPeer(long from, PeerMessage message) implements GuardianCommand {}

    /** Another actor system is to take this one's place. */
    enum Retire implements GuardianCommand {
        INSTANCE
    }

    /** A client wants the store rewritten. */
    record Defragment(long id) implements GuardianCommand {}

    /** A client wants a copy of the store. */
    record OpenSnapshotStream(SnapshotStreamHandle handle) implements GuardianCommand {}

    /** Fault injection. */
    record Kill(ActorKind victim) implements GuardianCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends GuardianCommand {}
}
