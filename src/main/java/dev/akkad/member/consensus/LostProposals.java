package dev.akkad.member.consensus;

import dev.akkad.base.Bytes;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.client.pending.Proposal;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Raft;
import java.util.List;
import java.util.SortedMap;

/**
 * Finds proposals that were lost in a leader change and proposes them again, instead of letting their clients time out.
 * A proposal is lost if it was in transit to the old leader, or only in that leader's log.
 *
 * <p>No proposal is committed twice. It can only become an entry of the term in which it was made, because a leader
 * ignores messages from older terms. Once an entry of a later term is committed, every entry of older terms that will
 * ever commit precedes it. A proposal that is missing from that part of the log is therefore lost.
 */
final class LostProposals {
    private final InFlight inFlight;
    private long settledTerm;

    LostProposals(InFlight inFlight) {
        this.inFlight = inFlight;
    }

    /** Requeues {@code payloads}, which Raft dropped, for the next leader. */
    void putBack(List<Bytes> payloads) {
        payloads.forEach(payload -> putBack(EntryCodec.requestId(payload)));
    }

    /**
     * Call whenever the commit index may have advanced.
     *
     * @return whether any proposal was requeued
     */
    boolean putBackLost(Raft raft) {
        if (raft.term() == settledTerm) {
            return false;
        }
        long committed = raft.committed();
        long term = raft.termAt(committed);
        if (term <= settledTerm) {
            return false;
        }
        settledTerm = term;
        SortedMap<Long, PendingRequests.Handed> missing = inFlight.pending.handedBefore(term);
        // If the log no longer reaches back far enough, a snapshot may contain the proposal, so it is left to time out.
        missing.values().removeIf(handed -> handed.after() + 1 < raft.firstIndex());
        if (missing.isEmpty()) {
            return false;
        }
        long from = missing.values().stream()
                .mapToLong(PendingRequests.Handed::after)
                .min()
                .orElse(committed);
        for (long index = from + 1; index <= committed; index++) {
            Entry entry = raft.entry(index);
            if (entry.kind() == Entry.Kind.COMMAND && !entry.data().isEmpty()) {
                missing.remove(EntryCodec.requestId(entry.data()));
            }
        }
        missing.keySet().forEach(this::putBack);
        return !missing.isEmpty();
    }

    private void putBack(long id) {
        Proposal proposal = inFlight.pending.takeBack(id);
        if (proposal != null) {
            inFlight.proposals.putBack(proposal);
        }
    }
}
