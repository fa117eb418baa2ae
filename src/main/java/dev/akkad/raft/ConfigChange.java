package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.Arrays;

/**
 * A single-server membership change (thesis 4.1). As in etcd, it takes effect once it is committed.
 *
 * @param type what changes
 * @param memberId the affected member
 * @param context opaque to Raft: extra data for the state machine (addresses, names)
 */
public record ConfigChange(Type type, long memberId, Bytes context) {
    /**
     * UPDATE changes only the data in {@code context}. CONFIRM changes nothing: its presence in a log proves that the
     * preceding change is committed. Ordinals are stored on disk, so add constants only at the end.
     */
    public enum Type {
        ADD_VOTER,
        ADD_LEARNER,
        PROMOTE,
        REMOVE,
        UPDATE,
        CONFIRM,
        /** Gives two voters a witness, whose id takes the place of the member's. The id 0 drops the witness. */
        WITNESS,
        /** The takeover of a pair, which makes the other member a learner. */
        ALONE,
        /** Promotes that learner again. */
        REJOIN;

        /** The state machine ignores these changes, and goes on listing both members as voters. */
        public boolean isOfPair() {
            return this == WITNESS || this == ALONE || this == REJOIN;
        }
    }

    static final ConfigChange CONFIRMATION = new ConfigChange(Type.CONFIRM, 0, Bytes.EMPTY);

    private static final Type[] TYPES = Type.values();

    /** One byte of type, eight of id (big endian), then the context. */
    public Bytes encode() {
        byte[] encoded = new byte[9 + context.length()];
        encoded[0] = (byte) type.ordinal();
        for (int i = 0; i < 8; i++) {
            encoded[1 + i] = (byte) (memberId >>> (56 - 8 * i));
        }
        System.arraycopy(context.unsafeArray(), 0, encoded, 9, context.length());
        return Bytes.wrap(encoded);
    }

    public static ConfigChange decode(Bytes data) {
        long memberId = 0;
        for (int i = 0; i < 8; i++) {
            memberId = memberId << 8 | data.at(1 + i);
        }
        byte[] context = Arrays.copyOfRange(data.unsafeArray(), 9, data.length());
        return new ConfigChange(TYPES[data.at(0)], memberId, Bytes.wrap(context));
    }
}
