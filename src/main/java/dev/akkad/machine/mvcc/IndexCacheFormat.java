package dev.akkad.machine.mvcc;

import dev.akkad.base.BigEndian;
import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of the {@link IndexCache}. Each is a protobuf message, whose fields are numbered in this order.
 *
 * <pre>
 * cache   = header, records …, END, leaf …, END, {sum of the leaves' fingerprints}
 * header  = {version, revision, keys in the index}
 * records = {entries, and for some of them: position, key-value without value}
 * entry   = main 8, sub 4, checksum 4, fingerprint 4, in big-endian bytes
 * leaf    = {keys, live bytes, last key, {@link PackedKeys}}
 * </pre>
 */
final class IndexCacheFormat {
    /** Raise it with any change here, in {@link PackedKeys} or of the fingerprint. Other versions are ignored. */
    private static final int VERSION = 1;

    /** Enough for the tags, lengths and numbers of a block. */
    private static final int FIELDS_BYTES = 32;

    static final byte[] END = {};

    private IndexCacheFormat() {}

    record Header(long revision, long keys) {
        byte[] encode() {
            return block(new ProtoWriter(FIELDS_BYTES)
                    .varint(1, VERSION)
                    .varint(2, revision)
                    .varint(3, keys));
        }

        static Header decode(byte[] block) {
            if (number(block, 1) != VERSION) {
                throw new IndexCacheException("another version of akkad wrote it");
            }
            return new Header(number(block, 2), number(block, 3));
        }
    }

    /** One block of records. Entries have a fixed length, so that a start need not decode millions of fields. */
    static final class Records {
        private static final int COUNT_MAX = 2048;
        private static final int HEAD_BYTES_MAX = 64 << 10;
        private static final int ENTRY_BYTES = 20;

        private final Bytes[] heads = new Bytes[COUNT_MAX];
        private byte[] entries;
        private int count;
        private int headBytes;

        Records() {
            entries = new byte[ENTRY_BYTES * COUNT_MAX];
        }

        /** {@link #END} has no records. */
        Records(byte[] block) {
            entries = END;
            int position = 0;
            for (ProtoReader in = new ProtoReader(Bytes.wrap(block)); in.next(); ) {
                switch (in.field()) {
                    case 1 -> entries = in.bytes().unsafeArray();
                    case 2 -> position = (int) in.varint();
                    default -> heads[position] = in.bytes();
                }
            }
            count = entries.length / ENTRY_BYTES;
        }

        /** @param withHead whether a start needs more of this record than a leaf holds */
        void add(RevisionHead head, int fingerprint, boolean withHead) {
            putInt(0, (int) (head.revision().main() >>> Integer.SIZE));
            putInt(4, (int) head.revision().main());
            putInt(8, (int) head.revision().sub());
            putInt(12, head.checksum());
            putInt(16, fingerprint);
            if (withHead) {
                heads[count] = head.withoutValue();
                headBytes += FIELDS_BYTES + head.withoutValue().length();
            }
            count++;
        }

        int count() {
            return count;
        }

        boolean isFull() {
            return count == COUNT_MAX || headBytes >= HEAD_BYTES_MAX;
        }

        long main(int position) {
            return BigEndian.longAt(entries, ENTRY_BYTES * position);
        }

        int sub(int position) {
            return getInt(position, 8);
        }

        int checksum(int position) {
            return getInt(position, 12);
        }

        int fingerprint(int position) {
            return getInt(position, 16);
        }

        @Nullable
        Bytes withoutValue(int position) {
            return heads[position];
        }

        byte[] encode() {
            ProtoWriter out = new ProtoWriter(FIELDS_BYTES + entries.length + headBytes);
            out.bytes(1, Bytes.wrap(entries).slice(0, ENTRY_BYTES * count));
            for (int position = 0; position < count; position++) {
                if (heads[position] != null) {
                    out.varint(2, position).message(3, heads[position]);
                }
            }
            return block(out);
        }

        private void putInt(int offset, int value) {
            for (int i = 0; i < Integer.BYTES; i++) {
                entries[ENTRY_BYTES * count + offset + i] = (byte) (value >>> 24 - Byte.SIZE * i);
            }
        }

        private int getInt(int position, int offset) {
            return BigEndian.intAt(entries, ENTRY_BYTES * position + offset);
        }
    }

    /** @param filled has only settled keys */
    static byte[] encodeLeaf(FilledLeaf filled) {
        Bytes packed = Bytes.wrap(filled.leaf().packed());
        return block(new ProtoWriter(FIELDS_BYTES + filled.lastKey().length() + packed.length())
                .varint(1, filled.liveKeys())
                .varint(2, filled.liveBytes())
                .bytes(3, filled.lastKey())
                .bytes(4, packed));
    }

    /** No field of a leaf is zero or empty, so all are present. */
    static FilledLeaf decodeLeaf(byte[] block, long revision) {
        ProtoReader in = new ProtoReader(Bytes.wrap(block));
        int keys = (int) at(in, 1).varint();
        long liveBytes = at(in, 2).varint();
        Bytes lastKey = at(in, 3).bytes();
        byte[] packed = at(in, 4).bytes().unsafeArray();
        return new FilledLeaf(KeyLeaf.ofSettled(packed, keys, revision), lastKey, keys, liveBytes);
    }

    static byte[] encodeSum(long fingerprints) {
        return block(new ProtoWriter(FIELDS_BYTES).varint(1, fingerprints));
    }

    static long decodeSum(byte[] block) {
        return number(block, 1);
    }

    /** A hash of all that the index knows of a put. Their sum does not depend on the order. */
    static int fingerprint(KeyPiece put) {
        CRC32C key = new CRC32C();
        key.update(put.key, 0, put.keyLength);
        return (int) mix(
                mix(mix(mix(mix(mix(0, key.getValue()), put.main), put.sub), put.create), put.version), put.size);
    }

    static long mix(long hash, long number) {
        long product = (hash + number) * 0x9e3779b97f4a7c15L;
        return product ^ product >>> Integer.SIZE;
    }

    private static byte[] block(ProtoWriter out) {
        return out.toBytes().unsafeArray();
    }

    private static ProtoReader at(ProtoReader in, int field) {
        if (!in.next() || in.field() != field) {
            throw new IndexCacheException("a leaf lacks field " + field);
        }
        return in;
    }

    private static long number(byte[] block, int field) {
        for (ProtoReader in = new ProtoReader(Bytes.wrap(block)); in.next(); in.skip()) {
            if (in.field() == field) {
                return in.varint();
            }
        }
        return 0;
    }
}
