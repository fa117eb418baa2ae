package dev.akkad.member.consensus;

import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes reads from the intake through their ReadIndex round to the queue of confirmed reads. */
final class LinearizableReads {
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final ReadRounds rounds;
    private final LeaderProofs proofs = new LeaderProofs();

    LinearizableReads(MemberEnvironment env, MachineState machineState, InFlight inFlight, ReadRounds rounds) {
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.rounds = rounds;
    }

    /** Begins a round for the reads that wait; null = there are none, or no leader is known. */
    @Nullable
    Input nextRound(Raft raft) {
        if (raft.leader() == 0) {
            return null;
        }
        long now = env.clock().monotonicMillis();
        List<PendingRead> reads =
                inFlight.reads.take(Integer.MAX_VALUE, read -> 1, read -> inFlight.pending.isWaiting(read.id()));
        return !reads.isEmpty() || rounds.isOverdue(now) ? new Input.ReadIndex(rounds.begin(reads, now)) : null;
    }

    /** @return whether reads now wait for the state machine */
    boolean confirm(Step.ReadReady confirmed, Raft raft) {
        ConfirmedRound ready = rounds.ready(confirmed);
        List<PendingRead> reads = proofs.answer(machineState, inFlight, raft, ready);
        if (reads.isEmpty()) {
            return false;
        }
        inFlight.confirmedReads.add(new ConfirmedRound(ready.index(), reads));
        return true;
    }
}
