package dev.akkad.raft;

import dev.akkad.base.Bytes;

/**
 * What the log says of a pair's witness. It is a part of the {@link Membership}, so trimming and snapshots keep it.
 *
 * @param id of the witness
 * @param changeIndex of the last entry that changed the voters or the witness
 * @param pairingIndex of the last pairing under this id
 * @param absent the learner that a takeover has demoted, 0 = none
 * @param note opaque to Raft: the context of the takeover, while that is the last change
 */
public record WitnessState(long id, Change lastChange, long changeIndex, long pairingIndex, long absent, Bytes note) {
    public static final WitnessState NONE = new WitnessState(0, Change.OTHER, 0, 0, 0, Bytes.EMPTY);

    /** Ordinals are stored on disk, so add constants only at the end. */
    public enum Change {
        /** It left two voters, and no other member can win an election. One of the two may take over. */
        PAIRING,
        TAKEOVER,
        OTHER
    }

    public boolean exists() {
        return id != 0;
    }

    /** The state after the entry at {@code index}, which has changed the number of voters as given. */
    WitnessState after(ConfigChange change, long index, int votersBefore, int votersAfter) {
        if (change.type() == ConfigChange.Type.WITNESS) {
            return change.memberId() == 0 ? NONE : pairing(change.memberId(), index);
        } else if (!exists()) {
            return this;
        } else if (change.type() == ConfigChange.Type.ALONE) {
            return new WitnessState(id, Change.TAKEOVER, index, pairingIndex, change.memberId(), change.context());
        } else if (votersBefore == votersAfter) {
            boolean removesAbsent = change.type() == ConfigChange.Type.REMOVE && change.memberId() == absent;
            return removesAbsent ? new WitnessState(id, lastChange, changeIndex, pairingIndex, 0, note) : this;
        }
        // A removal from three voters is no pairing, because the removed member may still win an election.
        boolean isPairing = votersBefore == 1 && votersAfter == 2;
        return isPairing ? pairing(id, index) : new WitnessState(id, Change.OTHER, index, pairingIndex, 0, Bytes.EMPTY);
    }

    private static WitnessState pairing(long id, long index) {
        return new WitnessState(id, Change.PAIRING, index, index, 0, Bytes.EMPTY);
    }
}
