package dev.akkad.member.runtime.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.watch.HubCommand;
import dev.akkad.raft.Entry;
import java.util.List;

/** Messages to {@code KeyspaceActor}. */
public sealed interface KeyspaceCommand {

    /** Committed entries in order; those already applied are skipped. */
    record Apply(List<Entry> entries) implements KeyspaceCommand {}

    /** Reads wait in {@code ConfirmedReads}. */
    enum ReadsConfirmed implements KeyspaceCommand {
        INSTANCE
    }

    /** RaftMember has started or restarted and needs the applied index. */
    record ReportTo(ActorRef<RaftCommand> raft) implements KeyspaceCommand {}

    /** A message from a watch session to the hub. */
    record ToHub(HubCommand command) implements KeyspaceCommand {}

    /** LeaseManager has restarted and needs all leases. */
    enum ReportLeases implements KeyspaceCommand {
        INSTANCE
    }

    /** Part of a backlog is durable; {@link StoreWritten} follows the rest. */
    record StoreAdvanced(long durableIndex) implements KeyspaceCommand {}

    record StoreWritten(long durableIndex) implements KeyspaceCommand {}

    /** Hashing for a compaction has finished or failed, so the compacted revisions may be deleted. */
    record CompactionHashed(Machine machine) implements KeyspaceCommand {}

    /** A client's Defragment request; answered through {@code PendingRequests} under {@code id}. */
    record Defragment(long id) implements KeyspaceCommand {}

    enum Defragmented implements KeyspaceCommand {
        INSTANCE
    }

    /** The initial corruption check passed for this state machine. */
    record Compared(Machine machine) implements KeyspaceCommand {}

    /** This state machine began as another member's snapshot, and is now a witness of its own. */
    record CopyConfirmed(Machine machine) implements KeyspaceCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends KeyspaceCommand {}
}
