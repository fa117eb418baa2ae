package dev.akkad.store.records;

import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.level.Checksums;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The store's records as one sorted map: the layout of snapshots between members, and of format 1's LevelDB.
 * The first byte of a key gives its type.
 *
 * <ul>
 *   <li>{0} → meta {format 1, applied index 8, applied term 8, live bytes 8, CRC32C 4}
 *   <li>{1, main 8, sub 8} → stored bytes of a put; one more byte {@code t} on the key of a tombstone, as etcd has it
 *   <li>{code of bucket, key} → value
 * </ul>
 *
 * <p>Numbers are big-endian, so that key order is revision order.
 */
public final class StoreFormat {
    /**
     * State of the store as a whole.
     *
     * @param liveBytes bytes of keys and values that are not deleted
     */
    public record Meta(long index, long term, long liveBytes) {
        public static final Meta EMPTY = new Meta(0, 0, 0);
    }

    private static final byte[] META_KEY = {0};

    private static final byte FORMAT = 1;
    private static final int META_BYTES = 29;
    private static final byte REVISION = 1;
    private static final int PUT_BYTES = 17;
    private static final byte TOMBSTONE = 't';
    private static final Bucket[] BUCKETS = Bucket.values();

    private StoreFormat() {}

    public static int revisionKeyBytes(boolean tombstone) {
        return tombstone ? PUT_BYTES + 1 : PUT_BYTES;
    }

    public static byte[] revisionKey(Revision revision, boolean tombstone) {
        byte[] key = new byte[revisionKeyBytes(tombstone)];
        key[0] = REVISION;
        ByteBuffer.wrap(key).putLong(1, revision.main()).putLong(9, revision.sub());
        if (tombstone) {
            key[PUT_BYTES] = TOMBSTONE;
        }
        return key;
    }

    /** Whether a key from elsewhere has one of the layouts. */
    public static boolean isKey(byte[] key) {
        return isRevisionKey(key)
                ? key.length == PUT_BYTES || key.length == PUT_BYTES + 1
                : isMetaKey(key) || Arrays.stream(BUCKETS).anyMatch(bucket -> isInBucket(key, bucket));
    }

    public static byte[] metaKey() {
        return META_KEY.clone();
    }

    public static boolean isMetaKey(byte[] key) {
        return Arrays.equals(key, META_KEY);
    }

    public static boolean isRevisionKey(byte[] key) {
        return key[0] == REVISION;
    }

    public static boolean isTombstone(byte[] key) {
        return key.length > PUT_BYTES;
    }

    public static Revision revision(byte[] key) {
        ByteBuffer buffer = ByteBuffer.wrap(key);
        return new Revision(buffer.getLong(1), buffer.getLong(9));
    }

    public static byte[] bucketKey(Bucket bucket, byte[] name) {
        return ByteBuffer.allocate(name.length + 1).put(code(bucket)).put(name).array();
    }

    static byte[] bucketName(byte[] key) {
        return Arrays.copyOfRange(key, 1, key.length);
    }

    public static boolean isInBucket(byte[] key, Bucket bucket) {
        return key[0] == code(bucket);
    }

    /** The bucket of a record that is neither the meta record nor a revision. */
    static Bucket bucket(byte[] key) {
        for (Bucket bucket : BUCKETS) {
            if (isInBucket(key, bucket)) {
                return bucket;
            }
        }
        throw new AssertionError("no bucket has code " + key[0]);
    }

    /** Part of the disk format: never renumber. */
    private static byte code(Bucket bucket) {
        return switch (bucket) {
            case META -> 0x10;
            case LEASE -> 0x11;
            case ALARM -> 0x12;
            case MEMBERS -> 0x13;
            case MEMBERS_REMOVED -> 0x14;
            case CLUSTER -> 0x15;
            case AUTH -> 0x16;
            case AUTH_USERS -> 0x17;
            case AUTH_ROLES -> 0x18;
        };
    }

    public static byte[] encode(Meta meta) {
        ByteBuffer value = ByteBuffer.allocate(META_BYTES);
        value.put(FORMAT).putLong(meta.index()).putLong(meta.term()).putLong(meta.liveBytes());
        return Checksums.sealed(value.array());
    }

    /** The meta record, or null if it is corrupt. */
    public static @Nullable Meta decodeMeta(byte[] value) {
        if (!Checksums.isIntact(value, META_BYTES) || value[0] != FORMAT) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.wrap(value);
        return new Meta(buffer.getLong(1), buffer.getLong(9), buffer.getLong(17));
    }
}
