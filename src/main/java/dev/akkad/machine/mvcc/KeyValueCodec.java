package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoFields;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a version byte for byte like etcd's {@code mvccpb.KeyValue}, because hashes and snapshots expose the bytes.
 *
 * <p>Fields are in number order, with zero and empty ones omitted; a tombstone has only its key.
 */
public final class KeyValueCodec {
    private static final int KEY = 1;
    private static final int CREATE_REVISION = 2;
    private static final int MOD_REVISION = 3;
    private static final int VERSION = 4;
    private static final int VALUE = 5;
    private static final int LEASE = 6;

    private KeyValueCodec() {}

    public static Bytes encode(KeyValue kv) {
        return new ProtoWriter(encodedSize(kv))
                .bytes(KEY, kv.key())
                .varint(CREATE_REVISION, kv.createRevision())
                .varint(MOD_REVISION, kv.modRevision())
                .varint(VERSION, kv.version())
                .bytes(VALUE, kv.value())
                .varint(LEASE, kv.lease())
                .toBytes();
    }

    /** The value of {@code kv} as a slice of {@code encoded}, which is {@link #encode}'s result for it. */
    static Bytes valueIn(Bytes encoded, KeyValue kv) {
        int end = encoded.length() - ProtoFields.int64Size(LEASE, kv.lease());
        return encoded.slice(end - kv.value().length(), end);
    }

    public static Bytes encodeTombstone(Bytes key) {
        return new ProtoWriter(ProtoFields.bytesSize(KEY, key)).bytes(KEY, key).toBytes();
    }

    /** Reverses {@link #encodeTombstone}; null for any other bytes. */
    public static @Nullable Bytes keyOfTombstone(Bytes encoded) {
        int lengthEnd = 1;
        while (lengthEnd < encoded.length() && encoded.at(lengthEnd) >= 0x80) {
            lengthEnd++;
        }
        Bytes key = encoded.copyOfRange(Math.min(lengthEnd + 1, encoded.length()), encoded.length());
        return encodeTombstone(key).equals(encoded) ? key : null;
    }

    /** Whether a stored version is the keyless marker that a restore writes to bump the revision. */
    public static boolean isBlank(Bytes encoded) {
        return encoded.isEmpty();
    }

    /** The length of {@link #encode}'s result, which is also the size in a response without framing. */
    public static int encodedSize(KeyValue kv) {
        return ProtoFields.bytesSize(KEY, kv.key())
                + ProtoFields.int64Size(CREATE_REVISION, kv.createRevision())
                + ProtoFields.int64Size(MOD_REVISION, kv.modRevision())
                + ProtoFields.int64Size(VERSION, kv.version())
                + ProtoFields.bytesSize(VALUE, kv.value())
                + ProtoFields.int64Size(LEASE, kv.lease());
    }

    /** The length of a put's key and value, from that of its record. A lease counts with the value. */
    public static int keyAndValueBytes(KeyVersion put, int recordBytes) {
        KeyValue bare = new KeyValue(put.key(), put.createRevision(), put.modRevision(), put.version(), Bytes.EMPTY, 0);
        int field = recordBytes - RevisionCodec.LENGTH - encodedSize(bare);
        // The field is a tag, the value's length as a varint of 7 bits a byte, and the value.
        int varint = 1;
        while (field - 1 - varint >= 1L << 7 * varint) {
            varint++;
        }
        return put.key().length() + Math.max(0, field - 1 - varint);
    }

    /** What an encoding of this length takes in a response's list, with its tag and its length. */
    public static int listedSize(int encodedSize) {
        return ProtoFields.int64Size(KEY, encodedSize) + encodedSize;
    }

    /** Throws {@link IllegalArgumentException} if the bytes are malformed. */
    public static KeyValue decode(Bytes encoded) {
        return decode(encoded, true);
    }

    /** The same with an empty value, for scans of millions of versions that need only keys and metadata. */
    public static KeyValue decodeWithoutValue(Bytes encoded) {
        return decode(encoded, false);
    }

    /** The encoding with its value cut out. Malformed bytes stay whole, for their reader to refuse. */
    public static Bytes withoutValue(Bytes encoded) {
        ProtoReader reader = new ProtoReader(encoded);
        try {
            for (int begin = 0; reader.next(); begin = reader.position()) {
                reader.skip();
                if (reader.field() == VALUE) {
                    int after = encoded.length() - reader.position();
                    byte[] rest = Arrays.copyOf(encoded.unsafeArray(), begin + after);
                    System.arraycopy(encoded.unsafeArray(), reader.position(), rest, begin, after);
                    return Bytes.wrap(rest);
                }
            }
            return encoded;
        } catch (IllegalArgumentException malformed) {
            return encoded;
        }
    }

    private static KeyValue decode(Bytes encoded, boolean withValue) {
        Bytes key = Bytes.EMPTY;
        Bytes value = Bytes.EMPTY;
        long createRevision = 0;
        long modRevision = 0;
        long version = 0;
        long lease = 0;
        ProtoReader reader = new ProtoReader(encoded);
        while (reader.next()) {
            switch (reader.field()) {
                case KEY -> key = reader.bytes();
                case CREATE_REVISION -> createRevision = reader.varint();
                case MOD_REVISION -> modRevision = reader.varint();
                case VERSION -> version = reader.varint();
                case LEASE -> lease = reader.varint();
                case VALUE -> {
                    if (withValue) {
                        value = reader.slice();
                    } else {
                        reader.skip();
                    }
                }
                default -> reader.skip();
            }
        }
        return new KeyValue(key, createRevision, modRevision, version, value, lease);
    }
}
