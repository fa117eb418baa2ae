package dev.akkad.member.membership.recovery;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import dev.akkad.raft.WitnessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one member remembers of recoveries and of its pair. The journal holds it, so it is exactly as old as the log.
 * Its encoding is stored data.
 *
 * @param isForcingSpent whether the last start had {@code --force-new-cluster}
 * @param owesFence whether its last recovery was confirmed although the witness was unreachable or empty
 * @param peerToken the last one of which the other member has said that it is in the witness
 */
public record Notes(boolean isForcingSpent, boolean owesFence, Restore restore, Claim claim, Token peerToken) {
    public static final Notes NONE = new Notes(false, false, Restore.NONE, Claim.NONE, Token.NONE);

    /** Notes that are empty would leave the earlier ones in place. */
    private static final int PRESENT = 1;

    private static final int FORCING_SPENT = 2;
    private static final int OWES_FENCE = 3;
    private static final int RESTORE_NONCE = 4;
    private static final int STANDBY = 5;
    private static final int CLAIM_WITNESS = 6;
    private static final int CLAIM_PAIRING = 7;
    private static final int CLAIM_NONCE = 8;
    private static final int CLAIM_LOST = 9;
    private static final int TOKEN_WITNESS = 10;
    private static final int TOKEN = 11;
    private static final int FORMER_MEMBER = 12;
    private static final int SETTLED = 13;
    private static final int FORMER_URL = 14;

    /**
     * What a restore leaves for the member's first start.
     *
     * @param nonce tells two restores of one file apart
     * @param formerMembers as in {@link Kin}
     * @param formerUrls the peer URLs of the snapshot's members
     * @param settled as in {@link Candidate}
     */
    public record Restore(
            long nonce, boolean isStandby, Set<Long> formerMembers, List<String> formerUrls, Set<Long> settled) {
        static final Restore NONE = new Restore(0, false, Set.of(), List.of(), Set.of());

        public Restore settling(Set<Long> keys) {
            Set<Long> all = new TreeSet<>(settled);
            all.addAll(keys);
            return new Restore(nonce, isStandby, formerMembers, formerUrls, all);
        }
    }

    /** @param nonce is durable before the claim is sent, so a disk without it is older than the claim; 0 = none */
    public record Claim(long witnessId, long pairingIndex, long nonce, boolean isLost) {
        public static final Claim NONE = new Claim(0, 0, 0, false);
    }

    /** An object that one process has written to the witness, so that the other member can look for it. */
    public record Token(long witnessId, long value) {
        public static final Token NONE = new Token(0, 0);
    }

    /** The claim for this pairing. */
    public Claim claimOf(WitnessState pairing) {
        return claim.witnessId() == pairing.id() && claim.pairingIndex() == pairing.pairingIndex() ? claim : Claim.NONE;
    }

    public Notes withForcingSpent(boolean isSpent) {
        return new Notes(isSpent, owesFence, restore, claim, peerToken);
    }

    public Notes withFenceOwed(boolean isOwed) {
        return new Notes(isForcingSpent, isOwed, restore, claim, peerToken);
    }

    public Notes with(Restore next) {
        return new Notes(isForcingSpent, owesFence, next, claim, peerToken);
    }

    public Notes with(Claim next) {
        return new Notes(isForcingSpent, owesFence, restore, next, peerToken);
    }

    public Notes with(Token next) {
        return new Notes(isForcingSpent, owesFence, restore, claim, next);
    }

    public Bytes encode() {
        ProtoWriter out = new ProtoWriter(64)
                .varint(PRESENT, 1)
                .varint(FORCING_SPENT, isForcingSpent ? 1 : 0)
                .varint(OWES_FENCE, owesFence ? 1 : 0)
                .varint(RESTORE_NONCE, restore.nonce())
                .varint(STANDBY, restore.isStandby() ? 1 : 0)
                .varint(CLAIM_WITNESS, claim.witnessId())
                .varint(CLAIM_PAIRING, claim.pairingIndex())
                .varint(CLAIM_NONCE, claim.nonce())
                .varint(CLAIM_LOST, claim.isLost() ? 1 : 0)
                .varint(TOKEN_WITNESS, peerToken.witnessId())
                .varint(TOKEN, peerToken.value());
        new TreeSet<>(restore.formerMembers()).forEach(id -> out.varint(FORMER_MEMBER, id));
        new TreeSet<>(restore.settled()).forEach(key -> out.varint(SETTLED, key));
        restore.formerUrls().forEach(url -> out.stringElement(FORMER_URL, url));
        return out.toBytes();
    }

    public static Notes decode(Bytes encoded) {
        long[] numbers = new long[FORMER_MEMBER];
        Set<Long> formerMembers = new TreeSet<>();
        Set<Long> settled = new TreeSet<>();
        List<String> formerUrls = new ArrayList<>();
        for (ProtoReader reader = new ProtoReader(encoded); reader.next(); ) {
            if (reader.field() < FORMER_MEMBER) {
                numbers[reader.field()] = reader.varint();
            } else if (reader.field() <= SETTLED) {
                (reader.field() == SETTLED ? settled : formerMembers).add(reader.varint());
            } else if (reader.field() == FORMER_URL) {
                formerUrls.add(reader.string());
            } else {
                reader.skip();
            }
        }
        return new Notes(
                numbers[FORCING_SPENT] != 0,
                numbers[OWES_FENCE] != 0,
                new Restore(numbers[RESTORE_NONCE], numbers[STANDBY] != 0, formerMembers, formerUrls, settled),
                new Claim(
                        numbers[CLAIM_WITNESS], numbers[CLAIM_PAIRING], numbers[CLAIM_NONCE], numbers[CLAIM_LOST] != 0),
                new Token(numbers[TOKEN_WITNESS], numbers[TOKEN]));
    }
}
