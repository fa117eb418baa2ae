package dev.akkad.member.consensus.snapshot;

import akka.actor.typed.ActorRef;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.Raft;

/**
 * Switches the state machine to a received snapshot, but only after the journal has recorded it: a member whose store
 * is ahead of its log could not restart.
 */
public final class SnapshotAdoption {
    private final ActorRef<GuardianCommand> guardian;
    private long index;

    public SnapshotAdoption(ActorRef<GuardianCommand> guardian) {
        this.guardian = guardian;
    }

    /** The log begins after {@code snapshotIndex}, which the machine has not applied. */
    public void begin(long snapshotIndex, Raft raft) {
        index = snapshotIndex;
        advance(raft);
    }

    /** Call when something has become durable. */
    public void advance(Raft raft) {
        if (index > 0 && raft.durable() >= index) {
            guardian.tell(new GuardianCommand.AdoptSnapshot(index));
            index = 0;
        }
    }

    /** Whether the guardian has not been told yet. */
    public boolean isUnderWay() {
        return index > 0;
    }
}
