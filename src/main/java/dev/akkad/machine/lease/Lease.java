package dev.akkad.machine.lease;

import dev.akkad.base.BigEndian;
import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.Arrays;

/**
 * The replicated state of one lease, stored as etcd's {@code leasepb.Lease}.
 *
 * @param id any number but 0
 * @param ttlSeconds the granted TTL
 * @param remainingTtlSeconds a checkpoint imported from etcd, 0 = none. Ignored, because the lease may have been
 *     renewed since
 */
public record Lease(long id, long ttlSeconds, long remainingTtlSeconds) {
    private static final int OWNER_LENGTH_MAX = 128;
    private static final Bytes OWNER_KEY = Bytes.utf8("akkad_owner/");

    private static final int ID = 1;
    private static final int TTL = 2;
    private static final int REMAINING_TTL = 3;

    /** Eight bytes, big endian, two's complement: the key in the store. */
    public Bytes key() {
        return keyOf(id);
    }

    static Bytes keyOf(long id) {
        return Bytes.wrap(BigEndian.of(id));
    }

    /** A very long name is cut, because every lease stores it. */
    public static String ownerNamed(String client) {
        return client.codePointCount(0, client.length()) <= OWNER_LENGTH_MAX
                ? client
                : client.substring(0, client.offsetByCodePoints(0, OWNER_LENGTH_MAX));
    }

    /** The key of the record that names its owner, which etcd's record has no place for. */
    public static Bytes ownerKey(long id) {
        byte[] key = Arrays.copyOf(OWNER_KEY.unsafeArray(), OWNER_KEY.length() + Long.BYTES);
        keyOf(id).copyTo(key, OWNER_KEY.length());
        return Bytes.wrap(key);
    }

    public static boolean isOwnerKey(Bytes key) {
        return key.startsWith(OWNER_KEY);
    }

    public static long idInOwnerKey(Bytes key) {
        return BigEndian.number(key.copyOfRange(OWNER_KEY.length(), key.length()));
    }

    public Bytes encode() {
        return new ProtoWriter(24)
                .varint(ID, id)
                .varint(TTL, ttlSeconds)
                .varint(REMAINING_TTL, remainingTtlSeconds)
                .toBytes();
    }

    public static Lease decode(Bytes encoded) {
        long id = 0;
        long ttlSeconds = 0;
        long remainingTtlSeconds = 0;
        ProtoReader reader = new ProtoReader(encoded);
        while (reader.next()) {
            switch (reader.field()) {
                case ID -> id = reader.varint();
                case TTL -> ttlSeconds = reader.varint();
                case REMAINING_TTL -> remainingTtlSeconds = reader.varint();
                default -> reader.skip();
            }
        }
        return new Lease(id, ttlSeconds, remainingTtlSeconds);
    }
}
