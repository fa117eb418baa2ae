package dev.akkad.raft;

import dev.akkad.base.LaterField;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The voters and learners of a cluster. The sets are sorted, so every member iterates them in the same order.
 *
 * @param voters members whose votes and replicas count
 * @param learners members that replicate but never count (thesis 4.2.1)
 */
public record Membership(
        SortedSet<Long> voters,
        SortedSet<Long> learners,
        @LaterField WitnessState witness) {
    public static final Membership NONE = new Membership(new TreeSet<>(), new TreeSet<>());

    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
    }

    public Membership(SortedSet<Long> voters, SortedSet<Long> learners) {
        this(voters, learners, WitnessState.NONE);
    }

    public static Membership ofVoters(Iterable<Long> ids) {
        SortedSet<Long> voters = new TreeSet<>();
        ids.forEach(voters::add);
        return new Membership(voters, new TreeSet<>());
    }

    /**
     * This membership after one change. Never fails, so every member derives the same membership from the same log: a
     * redundant change, or the promotion of a non-learner, has no effect.
     *
     * @param index of its entry
     */
    public Membership after(ConfigChange change, long index) {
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
            case PROMOTE, REJOIN -> {
                if (nextLearners.remove(id)) {
                    nextVoters.add(id);
                }
            }
            case REMOVE -> {
                nextVoters.remove(id);
                nextLearners.remove(id);
            }
            case ALONE -> {
                if (nextVoters.remove(id)) {
                    nextLearners.add(id);
                }
            }
            case UPDATE, CONFIRM, WITNESS -> {}
        }
        return new Membership(nextVoters, nextLearners, witness.after(change, index, voters.size(), nextVoters.size()));
    }

    /** False for a newly added member that has not yet learned who the others are. */
    public boolean isKnown() {
        return !voters.isEmpty();
    }

    public boolean isVoter(long id) {
        return voters.contains(id);
    }

    public boolean isSoleVoter(long id) {
        return voters.size() == 1 && isVoter(id);
    }

    /** Whether a takeover has made it a learner. Only Raft treats it as one. */
    public boolean isAbsent(long id) {
        return witness.absent() == id;
    }

    /** Whether it was added as a learner, and has not been promoted. */
    public boolean isAddedLearner(long id) {
        return learners.contains(id) && !isAbsent(id);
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
