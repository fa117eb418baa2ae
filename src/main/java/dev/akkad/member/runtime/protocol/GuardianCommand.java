package dev.akkad.member.runtime.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.supervision.ExitReason;
import org.jspecify.annotations.Nullable;

/** Messages to {@code MemberGuardian}. */
public sealed interface GuardianCommand {

    record RaftStarted(ActorRef<RaftCommand> raft) implements GuardianCommand {}

    /** Passed on as {@link RaftCommand.KeyspaceLoading}. */
    enum KeyspaceLoading implements GuardianCommand {
        INSTANCE
    }

    record KeyspaceStarted(ActorRef<KeyspaceCommand> keyspace) implements GuardianCommand {}

    record LeasesStarted(ActorRef<LeaseCommand> leases) implements GuardianCommand {}

    /** @param established the leader is this member, and an entry of its term is applied here */
    record LeadershipChanged(long term, long leader, boolean established) implements GuardianCommand {}

    /** The membership in the machine changed. */
    enum MembersChanged implements GuardianCommand {
        INSTANCE
    }

    /** Raft's membership has a witness, whether or not this member's flags name one. */
    enum WitnessRecorded implements GuardianCommand {
        INSTANCE
    }

    /** The log begins after {@code index}: the state machine must switch to the snapshot received there. */
    record AdoptSnapshot(long index) implements GuardianCommand {}

    /** Deletes the received snapshots except the one at {@code wanted} (0 = none). No adoption is pending. */
    record DiscardSnapshots(long wanted) implements GuardianCommand {}

    /** Passed on as {@link KeyspaceCommand.CopyConfirmed}. */
    record CopyConfirmed(Machine machine) implements GuardianCommand {}

    /** The member cannot continue. */
    record Fatal(ExitReason ending, String reason, @Nullable Throwable cause) implements GuardianCommand {}

    record FromPeer(long from, PeerMessage message) implements GuardianCommand {}

    /** Passed on as {@link RaftCommand.Campaign}. */
    enum Campaign implements GuardianCommand {
        INSTANCE
    }

    /** A client's Defragment request. */
    record Defragment(long id) implements GuardianCommand {}

    /** A client's Snapshot request. */
    record OpenSnapshotStream(SnapshotStreamHandle handle) implements GuardianCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends GuardianCommand {}
}
