package dev.akkad.member.consensus;

import dev.akkad.base.Bytes;
import dev.akkad.base.Defect;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.PendingRequests;
import dev.akkad.member.state.Proposal;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Raft;
import dev.akkad.wire.EntryCodec;
import java.util.List;
import java.util.SortedMap;

/**
 * Proposals that no log holds, and none ever will: they are proposed again instead of letting their clients wait for
 * their time-out. This happens whenever the leader changes: what was on its way to the old one, or in its log alone, is
 * gone.
 *
 * <p>Nothing is ever proposed twice. A proposal becomes an entry of the term in which it was made or none, for a leader
 * ignores what comes from an older term. Once an entry of a later term is committed, all that can be committed of the
 * older terms stands before it. Whoever has that part of the log and does not find a proposal there knows that it is
 * lost.
 */
final class LostProposals {
    private final InFlight inFlight;
    private long settledTerm;

    LostProposals(InFlight inFlight) {
        this.inFlight = inFlight;
    }

    /** Raft did not take {@code payloads}: they wait for the next leader. */
    void putBack(List<Bytes> payloads) {
        payloads.forEach(payload -> putBack(EntryCodec.requestId(payload)));
    }

    /** Call when Raft may have committed. @return whether proposals wait again */
    boolean putBackLost(Raft raft) {
        if (raft.term() == settledTerm || Defect.PROPOSALS_STAY_LOST.isOn()) {
            return false;
        }
        long committed = raft.committed();
        long term = raft.termAt(committed);
        if (term <= settledTerm) {
            return false;
        }
        settledTerm = term;
        SortedMap<Long, PendingRequests.Handed> missing = inFlight.pending.handedBefore(term);
        // Where the log does not reach back far enough, a snapshot may hold what was proposed.
        missing.values().removeIf(handed -> handed.after() + 1 < raft.firstIndex());
        if (missing.isEmpty()) {
            return false;
        }
        long from = missing.values().stream()
                .mapToLong(PendingRequests.Handed::after)
                .min()
                .orElse(committed);
        for (Entry entry : raft.slice(from + 1, committed, Long.MAX_VALUE)) {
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
