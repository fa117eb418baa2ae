package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.base.Bytes;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.client.pending.Proposal;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import java.util.ArrayList;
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
    private final ProposalHold hold;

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
        this.hold = new ProposalHold(
                env.clock()::monotonicNanos, env.settings().limits().queues().batchBytes() / 4);
    }

    /** The intake has new proposals. While they are held, further ones do not wake the actor. */
    void onOffered() {
        if (!leads() || !hold.holds(raft.released())) {
            resume();
        }
    }

    /** Call after the core's steps, which may have ended a hold. */
    void stepped() {
        if (leads() ? hold.advance(raft.durable(), raft.released()) : hold.abandon()) {
            resume();
        }
    }

    /** Proposes even what is held, and lets the next proposal wake the actor. */
    void resume() {
        inFlight.proposals.rearm();
        drain();
    }

    /** Whether proposals wait that only a tick would take up. */
    boolean needsTick() {
        return !inFlight.proposals.isEmpty() && !hold.isHolding();
    }

    private boolean leads() {
        return raft.leader() == raft.id();
    }

    /** Proposes one batch from the intake; the rest gets a turn of its own. */
    private void drain() {
        boolean isTaken = raft.leader() != 0 && raft.transferring() == 0;
        if (!isTaken || inFlight.proposals.isEmpty() || !pressure.admitsBatch(raft)) {
            return; // they stay queued; a new leader or the next tick retries
        }
        List<Proposal> taken = inFlight.proposals.take(
                env.settings().limits().queues().batchBytes(),
                p -> p.payload().length(),
                p -> inFlight.pending.handOver(new PendingRequests.Handed(p, raft.term(), raft.committed())));
        if (!taken.isEmpty()) {
            propose(taken);
        }
        if (!inFlight.proposals.isEmpty()) {
            self.tell(RaftCommand.Drain.INSTANCE);
        }
    }

    private void propose(List<Proposal> batch) {
        List<Bytes> payloads = new ArrayList<>(batch.size());
        long bytes = 0;
        for (Proposal proposal : batch) {
            payloads.add(proposal.payload());
            bytes += proposal.payload().length();
        }
        step.accept(new Input.Propose(payloads));
        if (leads()) {
            hold.proposed(raft.lastIndex(), batch.size(), bytes);
        }
    }

    void proposeInTerm(RaftCommand.ProposeInTerm proposal) {
        // During a transfer the core drops proposals, and dropped proposals are requeued for the next leader.
        boolean isTaken = leads() && raft.transferring() == 0;
        if (isTaken && raft.term() == proposal.term()) {
            step.accept(new Input.Propose(proposal.payloads()));
        }
    }
}
