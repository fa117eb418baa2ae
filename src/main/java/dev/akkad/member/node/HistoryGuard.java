package dev.akkad.member.node;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.ExitReason;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerHistories;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Keeps members of different histories apart. They have the same cluster id and member ids if they were founded or
 * restored with the same flags, and Raft would take their logs for one. Thread-safe.
 */
final class HistoryGuard {
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final PeerHistories histories;
    private final ActorRef<GuardianCommand> guardian;

    HistoryGuard(MemberContext member, ActorRef<GuardianCommand> guardian) {
        this.env = member.env();
        this.machineState = member.machineState();
        this.histories = member.peerState().histories;
        this.guardian = guardian;
    }

    /** Judges a message by the history that it names, or else by its sender's last ping. */
    boolean admits(long from, PeerMessage message) {
        long history = 0;
        if (message instanceof PeerMessage.RaftBatch batch) {
            history = batch.history();
        } else if (message instanceof PeerMessage.HashAnswer answer) {
            history = answer.history();
        }
        boolean isForeign =
                histories.isForeign(history != 0 ? history : histories.of(from).orElse(0));
        if (isForeign) {
            env.dropped(Reason.OTHER_HISTORY, from);
        }
        return !isForeign;
    }

    /** Ends this member if a majority of its voters has one other history, because it can then never serve. */
    void endIfOutnumbered() {
        Machine machine = machineState.opened();
        if (machine == null) {
            return;
        }
        Map<Long, Long> foreign = histories.foreign();
        List<MemberRecord> voters =
                machine.members().stream().filter(member -> !member.learner()).toList();
        List<Long> theirs = voters.stream()
                .map(voter -> foreign.getOrDefault(voter.id(), 0L))
                .toList();
        theirs.stream()
                .filter(history -> history != 0 && 2 * Collections.frequency(theirs, history) > voters.size())
                .findFirst()
                .ifPresent(
                        history -> guardian.tell(new GuardianCommand.Fatal(ExitReason.REFUSED, reason(history), null)));
    }

    private String reason(long theirs) {
        return ("this member has history %x, but the majority has history %x, of another founding or restore."
                        + " Its files are unchanged. If they are the right ones, stop the other members and start them"
                        + " on their own data of history %1$x; if not, replace this member with an empty one")
                .formatted(histories.own(), theirs);
    }
}
