package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.OptionalLong;

/**
 * Raft's state at one moment, as the rules of a pair need it.
 *
 * @param membership the one in force
 * @param mayClaim whether the last change in the log is a pairing of this member that is known to be committed
 * @param isConfirmed as {@link Raft#isChangeConfirmed}
 * @param silentTicks since the leader was heard, or on the leader its peer; empty without a leader
 * @param peerMatch the last index that this leader knows to be durable at its peer
 * @param syncedToken that of the last {@link Input.Sync}, once its record is durable
 * @param notes as {@link RaftLog#notes}
 */
public record PairView(
        long self,
        Membership membership,
        boolean mayClaim,
        boolean isConfirmed,
        boolean awaitsStartCheck,
        boolean isLoading,
        long leader,
        OptionalLong silentTicks,
        long committed,
        long durable,
        long lastIndex,
        long peerMatch,
        OptionalLong syncedToken,
        Bytes notes,
        boolean areNotesDurable) {

    public WitnessState witness() {
        return membership.witness();
    }

    public boolean leads() {
        return leader == self;
    }

    public boolean isSoleVoter() {
        return membership.isSoleVoter(self);
    }

    public boolean isOneOfTwoVoters() {
        return membership.voters().size() == 2 && membership.isVoter(self);
    }

    public boolean isAbsent() {
        return membership.isAbsent(self);
    }

    /** Another voter, or else the absent member; 0 = none. */
    public long peer() {
        return Pair.peerOf(self, membership);
    }
}
