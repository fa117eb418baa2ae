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
 * <p>The exception is a lease that a committed but unapplied entry revokes: requests for it wait until that entry is
 * applied.
 */
final class LeaderProofs {
    /** By lease ID, the index of the last committed entry that revokes it and was unapplied when scanned. */
    private final Map<Long, Long> revoked = new HashMap<>();

    private long seen;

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
                    || endsLease(machineState.appliedIndex(), ready.index(), raft, proof.leaseId())) {
                others.add(read);
            } else {
                inFlight.pending.complete(read.id(), new Outcome.Done(new Response.Done(machineState.revision())));
            }
        }
        return others;
    }

    private boolean endsLease(long applied, long committed, Raft raft, long leaseId) {
        if (applied + 1 < raft.firstIndex()) {
            return true; // the entries in between are no longer in the log
        }
        if (applied >= seen) {
            revoked.clear();
        }
        for (long next = Math.max(seen, applied) + 1; next <= committed; next = seen + 1) {
            for (Entry entry : raft.slice(next, committed, Long.MAX_VALUE)) {
                note(entry);
            }
        }
        return revoked.getOrDefault(leaseId, 0L) > applied;
    }

    private void note(Entry entry) {
        Bytes payload = entry.data();
        if (entry.kind() == Entry.Kind.COMMAND && !payload.isEmpty()) {
            long lease = EntryCodec.revokedLease(payload);
            if (lease != 0) {
                revoked.put(lease, entry.index());
            }
        }
        seen = entry.index();
    }
}
