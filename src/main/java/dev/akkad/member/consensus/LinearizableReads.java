package dev.akkad.member.consensus;

import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.LeaderProof;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes reads from the intake through their ReadIndex round to the queue of confirmed reads. */
final class LinearizableReads {
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final ReadRounds rounds;
    private final Runnable wakeKeyspace;
    private final LeaderProofs proofs = new LeaderProofs();
    private final AnnouncedReads announced;

    /** @param wakeKeyspace is run when reads have begun to wait for the state machine */
    LinearizableReads(
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            ReadRounds rounds,
            Runnable wakeKeyspace) {
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.rounds = rounds;
        this.wakeKeyspace = wakeKeyspace;
        this.announced = new AnnouncedReads(
                env.clock(), env.settings().timing().electionTimeout().dividedBy(2));
    }

    /** Begins a round for the reads that wait; null = none needs one, or no leader is known. */
    @Nullable
    Input nextRound(Raft raft) {
        if (raft.leader() == 0) {
            return null;
        }
        long now = env.clock().monotonicMillis();
        List<PendingRead> reads =
                inFlight.reads.take(Integer.MAX_VALUE, read -> 1, read -> inFlight.pending.isWaiting(read.id()));
        confirmByAskers(reads, raft);
        return !reads.isEmpty() || rounds.isOverdue(now) ? new Input.ReadIndex(rounds.begin(reads, now)) : null;
    }

    /**
     * Takes the forwarded lease calls that need no round out of {@code reads}. They must bypass {@link ReadRounds},
     * where an answer would release the earlier rounds too, although the call may be older than those.
     */
    private void confirmByAskers(List<PendingRead> reads, Raft raft) {
        List<PendingRead> confirmed = new ArrayList<>();
        for (PendingRead read : reads) {
            if (isConfirmedByAsker(read, raft)) {
                confirmed.add(read);
            }
        }
        if (!confirmed.isEmpty()) {
            reads.removeIf(read -> isConfirmedByAsker(read, raft));
            confirm(new ConfirmedRound(raft.readIndex(), confirmed), raft.committed(), raft);
        }
    }

    private static boolean isConfirmedByAsker(PendingRead read, Raft raft) {
        LeaderProof proof = read.proof();
        return proof != null && raft.isConfirmedBy(proof.asker(), proof.askerTerm());
    }

    void onReady(Step.ReadReady ready, Raft raft) {
        confirm(rounds.ready(ready), ready.committed(), raft);
    }

    /** @param committed how far the leader has committed the round's index */
    private void confirm(ConfirmedRound round, long committed, Raft raft) {
        List<PendingRead> reads = proofs.answer(machineState, inFlight, raft, round);
        if (reads.isEmpty()) {
            return;
        }
        ConfirmedRound waiting = new ConfirmedRound(round.index(), reads);
        if (round.index() > committed) {
            announced.add(waiting, raft.term());
        } else {
            inFlight.confirmedReads.add(waiting);
            wakeKeyspace.run();
        }
    }

    /**
     * Passes on the reads whose announced index is now committed. Call once per turn.
     *
     * @return whether others have gone back to the intake, and need a new round
     */
    boolean reviewAnnounced(Raft raft) {
        if (announced.release(raft.committed(), inFlight.confirmedReads::add)) {
            wakeKeyspace.run();
        }
        boolean mustAskAgain = announced.areOutdated(raft.term());
        if (mustAskAgain) {
            announced.drain().forEach(inFlight.reads::putBack);
        }
        return mustAskAgain;
    }

    void tick(long nowMillis) {
        rounds.tick(nowMillis, inFlight.pending::isWaiting);
        announced.keepOnly(inFlight.pending::isWaiting);
    }

    /** Requeues the reads that wait here, for the next incarnation. */
    void putBackAll() {
        rounds.drain().forEach(inFlight.reads::putBack);
        announced.drain().forEach(inFlight.reads::putBack);
    }
}
