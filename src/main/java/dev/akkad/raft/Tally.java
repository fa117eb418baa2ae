package dev.akkad.raft;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Counts the votes of one election. Only voters count, each once, by their first answer. */
final class Tally {
    private final Membership membership;
    private final SortedSet<Long> granted = new TreeSet<>();
    private final SortedSet<Long> refused = new TreeSet<>();

    Tally(Membership membership) {
        this.membership = membership;
    }

    void record(long from, boolean vote) {
        if (membership.isVoter(from) && !granted.contains(from) && !refused.contains(from)) {
            (vote ? granted : refused).add(from);
        }
    }

    boolean isWon() {
        return granted.size() >= membership.quorum();
    }

    /** Whether a quorum is out of reach even if every outstanding vote is granted. */
    boolean isLost() {
        return membership.voters().size() - refused.size() < membership.quorum();
    }

    /** The signal that reports this election as lost, with the votes counted so far. */
    Step.ElectionLost lost(boolean preVote, long term, ElectionLoss reason) {
        List<Long> unanswered = membership.voters().stream()
                .filter(id -> !granted.contains(id) && !refused.contains(id))
                .toList();
        return new Step.ElectionLost(
                preVote, term, reason, membership.quorum(), List.copyOf(granted), List.copyOf(refused), unanswered);
    }
}
