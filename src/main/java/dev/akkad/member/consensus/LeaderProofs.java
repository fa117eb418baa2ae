package dev.akkad.member.consensus;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.LeaderProof;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Raft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Confirms leadership for lease requests without waiting for the state machine, so that a leader with an apply backlog
 * still renews leases in time.
 *
 * <p>The exception is an unapplied entry up to the read's index that revokes the lease, or may withdraw a permission. A
 * follower may have committed and acknowledged that entry, so the request waits until it is applied.
 */
final class LeaderProofs {
    /** By lease ID, the index of the last entry that revokes it and was unapplied when scanned. */
    private final Map<Long, Long> revoked = new HashMap<>();

    /** The index of the last such entry that may withdraw a permission. */
    private long withdrawal;

    private long seen;
    private long seenInTerm;

    /**
     * Completes the leadership checks that need not wait.
     *
     * @param ready the reads of a confirmed round
     * @return the reads that must wait for the state machine
     */
    List<PendingRead> answer(MachineState machineState, InFlight inFlight, Raft raft, ConfirmedRound ready) {
        List<PendingRead> others = new ArrayList<>(ready.reads().size());
        for (PendingRead read : ready.reads()) {
            LeaderProof proof = read.proof();
            if (proof == null) {
                others.add(read);
            } else if (raft.leader() != raft.id()) {
                inFlight.refuse(read.id(), EtcdError.LEADER_CHANGED);
            } else if (!proof.isLeaseKnown()
                    || mustWait(machineState.appliedIndex(), ready.index(), raft, proof.leaseId())) {
                others.add(read);
            } else {
                inFlight.pending.complete(read.id(), new Outcome.Done(new Response.Done(machineState.revision())));
            }
        }
        return others;
    }

    private boolean mustWait(long applied, long readIndex, Raft raft, long leaseId) {
        if (applied + 1 < raft.firstIndex()) {
            return true; // the entries in between are no longer in the log
        }
        if (raft.term() != seenInTerm) { // Another leader may have replaced the entries that were only announced.
            seenInTerm = raft.term();
            seen = 0;
        }
        if (applied >= seen) {
            revoked.clear();
            withdrawal = 0;
        }
        for (long next = Math.max(seen, applied) + 1; next <= readIndex; next = seen + 1) {
            for (Entry entry : raft.slice(next, readIndex, Long.MAX_VALUE)) {
                note(entry);
            }
        }
        return revoked.getOrDefault(leaseId, 0L) > applied || withdrawal > applied;
    }

    private void note(Entry entry) {
        Bytes payload = entry.data();
        if (entry.kind() == Entry.Kind.COMMAND && !payload.isEmpty()) {
            long lease = EntryCodec.revokedLease(payload);
            if (lease != 0) {
                revoked.put(lease, entry.index());
            } else if (EntryCodec.mayWithdrawPermission(payload)) {
                withdrawal = entry.index();
            }
        }
        seen = entry.index();
    }
}
