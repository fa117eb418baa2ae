package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;

/** Detects that a member has lost acknowledged entries, and ends this member, whose state can no longer be trusted. */
final class LogLossDetector {
    private final ActorRef<GuardianCommand> guardian;
    private final AutopilotSettings autopilot;
    private boolean found;

    LogLossDetector(ActorRef<GuardianCommand> guardian, AutopilotSettings autopilot) {
        this.autopilot = autopilot;
        this.guardian = guardian;
    }

    /** Whether the guardian has been told to end the member. */
    boolean isFound() {
        return found;
    }

    /** A heartbeat's commit index never exceeds what this member acknowledged. The message is etcd's. */
    boolean isLost(Message message, Raft raft) {
        return message instanceof Message.Heartbeat heartbeat
                && heartbeat.term() >= raft.term()
                && heartbeat.commit() > raft.lastIndex()
                && end(
                        autopilot.onDamage(ExitReason.DISK),
                        "tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?"
                                .formatted(heartbeat.commit(), raft.lastIndex()));
    }

    /** Not for autopilot: this member may be the one that is right. */
    void diverged(Step.Diverged at) {
        end(
                ExitReason.DISK,
                "committed entry %d has term %d here and term %d at the leader: a member lost what it acknowledged"
                        .formatted(at.index(), at.term(), at.leaderTerm()));
    }

    private boolean end(ExitReason exit, String reason) {
        found = true;
        guardian.tell(new GuardianCommand.Fatal(exit, reason, null));
        return true;
    }
}
