package dev.akkad.raft;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The voters and learners of a cluster. The sets are sorted, so every member iterates them in the same order.
 *
 * @param voters members whose votes and replicas count
 * @param learners members that replicate but never count (thesis 4.2.1)
 */
public record Membership(SortedSet<Long> voters, SortedSet<Long> learners) {
    public static final Membership NONE = new Membership(new TreeSet<>(), new TreeSet<>());

    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
    }

    public static Membership ofVoters(Iterable<Long> ids) {
        SortedSet<Long> voters = new TreeSet<>();
        ids.forEach(voters::add);
        return new Membership(voters, new TreeSet<>());
    }

    /**
     * This membership after one change. Never fails, so every member derives the same membership from the same log: a
     * redundant change, or the promotion of a non-learner, has no effect.
     */
    public Membership after(ConfigChange change) {
        long id = change.memberId();
        SortedSet<Long> nextVoters = new TreeSet<>(voters);
        SortedSet<Long> nextLearners = new TreeSet<>(learners);
        switch (change.type()) {
            case ADD_VOTER -> {
                nextLearners.remove(id);
                nextVoters.add(id);
            }
            case ADD_LEARNER -> {
                if (!nextVoters.contains(id)) {
                    nextLearners.add(id);
                }
            }
            case PROMOTE -> {
                if (nextLearners.remove(id)) {
                    nextVoters.add(id);
                }
            }
            case REMOVE -> {
                nextVoters.remove(id);
                nextLearners.remove(id);
            }
            case UPDATE, CONFIRM -> {}
        }
        return new Membership(nextVoters, nextLearners);
    }

    /** False for a newly added member that has not yet learned who the others are. */
    public boolean isKnown() {
        return !voters.isEmpty();
    }

    public boolean isVoter(long id) {
        return voters.contains(id);
    }

    public boolean contains(long id) {
        return voters.contains(id) || learners.contains(id);
    }

    /** Smallest number of voters that is a majority: ⌊N/2⌋+1. */
    public int quorum() {
        return voters.size() / 2 + 1;
    }

    public SortedSet<Long> all() {
        SortedSet<Long> all = new TreeSet<>(voters);
        all.addAll(learners);
        return all;
    }
}
