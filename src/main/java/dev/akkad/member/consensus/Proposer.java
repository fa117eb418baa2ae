package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PendingRequests;
import dev.akkad.member.state.Proposal;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import java.util.List;
import java.util.function.Consumer;

/** Hands this member's proposals to the core in batches, at times when the core will not drop them. */
final class Proposer {
    private final MemberEnvironment env;
    private final InFlight inFlight;
    private final LogPressure pressure;
    private final ActorRef<RaftCommand> self;
    private final Raft raft;
    private final Consumer<Input> step;

    /** @param step passes an input to {@code raft} and carries out the result */
    Proposer(
            RaftMember.Shared shared,
            LogPressure pressure,
            ActorRef<RaftCommand> self,
            Raft raft,
            Consumer<Input> step) {
        this.env = shared.env();
        this.inFlight = shared.inFlight();
        this.pressure = pressure;
        this.self = self;
        this.raft = raft;
        this.step = step;
    }

    /** Proposes one batch from the intake; the rest gets a turn of its own. */
    void drain() {
        boolean isTaken = raft.leader() != 0 && raft.transferring() == 0;
        if (!isTaken || inFlight.proposals.isEmpty() || !pressure.admitsBatch(raft)) {
            return; // they stay queued; a new leader or the next tick retries
        }
        List<Proposal> taken = inFlight.proposals.take(
                env.settings().limits().queues().batchBytes(),
                p -> p.payload().length(),
                p -> inFlight.pending.handOver(new PendingRequests.Handed(p, raft.term(), raft.committed())));
        if (!taken.isEmpty()) {
            step.accept(new Input.Propose(taken.stream().map(Proposal::payload).toList()));
        }
        if (!inFlight.proposals.isEmpty()) {
            self.tell(RaftCommand.Drain.INSTANCE);
        }
    }

    void proposeInTerm(RaftCommand.ProposeInTerm proposal) {
        // During a transfer the core drops proposals, and dropped proposals are requeued for the next leader.
        boolean isTaken = raft.leader() == raft.id() && raft.transferring() == 0;
        if (isTaken && raft.term() == proposal.term()) {
            step.accept(new Input.Propose(proposal.payloads()));
        }
    }
}
