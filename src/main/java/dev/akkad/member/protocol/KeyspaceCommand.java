package dev.akkad.member.protocol;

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

    /** RaftMember started (again) and must know where to go on. */
    record ReportTo(ActorRef<RaftCommand> raft) implements KeyspaceCommand {}

    /** A watch session speaks to the hub. */
    record ToHub(HubCommand command) implements KeyspaceCommand {}

    /** LeaseManager started again and must know all leases. */
    enum ReportLeases implements KeyspaceCommand {
        INSTANCE
    }

    record StoreWritten(long durableIndex) implements KeyspaceCommand {}

    /** The hash of a compaction of this machine is computed, or lost: what it made invisible may go. */
    record CompactionHashed(Machine machine) implements KeyspaceCommand {}

    /** A client wants the store rewritten; answered through {@code PendingRequests} under {@code id}. */
    record Defragment(long id) implements KeyspaceCommand {}

    enum Defragmented implements KeyspaceCommand {
        INSTANCE
    }

    /** This machine does not differ from those of the others. */
    record Compared(Machine machine) implements KeyspaceCommand {}

    /** Fault injection: dies as if a bug had struck. */
    record Crash(String reason) implements KeyspaceCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends KeyspaceCommand {}
}
