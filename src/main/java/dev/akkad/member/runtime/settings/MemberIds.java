package dev.akkad.member.runtime.settings;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;

/**
 * The ids etcd derives: the first eight bytes of a SHA-1, big endian, as an unsigned number in a {@code long}; shown as
 * lower-case hexadecimal without padding.
 */
public final class MemberIds {
    private MemberIds() {}

    /** The ID of a founding member; {@code token} is the initial cluster token. */
    public static long founder(Collection<String> peerUrls, String token) {
        return firstEightBytes((concatenated(peerUrls) + token).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The ID of a member added to a running cluster. The time replaces the token, so a re-added member gets a new ID.
     */
    public static long added(Collection<String> peerUrls, long unixSeconds) {
        return founder(peerUrls, Long.toString(unixSeconds));
    }

    /**
     * The ID of the learner that autopilot adds for the disk with this nonce. Its low half is a hash of its high half,
     * for any leader to see.
     */
    public static long addedByAutopilot(Collection<String> peerUrls, long nonce) {
        return withCheck(founder(peerUrls, Long.toString(nonce)));
    }

    public static boolean isAddedByAutopilot(long id) {
        return withCheck(id) == id;
    }

    private static long withCheck(long id) {
        long high = id >>> Integer.SIZE;
        long hash =
                firstEightBytes(ByteBuffer.allocate(Long.BYTES).putLong(high).array());
        return (high << Integer.SIZE) | (hash >>> Integer.SIZE);
    }

    /** The cluster ID, derived from the IDs of all founding members. */
    public static long cluster(Collection<Long> memberIds) {
        ByteBuffer bytes = ByteBuffer.allocate(memberIds.size() * Long.BYTES);
        memberIds.stream().sorted(Long::compareUnsigned).forEach(bytes::putLong);
        return firstEightBytes(bytes.array());
    }

    private static String concatenated(Collection<String> peerUrls) {
        return String.join("", peerUrls.stream().sorted().toList());
    }

    private static long firstEightBytes(byte[] input) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(input))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-1", e);
        }
    }
}
