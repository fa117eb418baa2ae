package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of the {@link IndexCache}. Numbers are big-endian, and bytes follow their length.
 *
 * <pre>
 * cache   = header, records …, END, leaf …, END, sum of the leaves' fingerprints 8
 * header  = {version 4, revision 8, keys in the index 8}
 * records = {count 4, count × {main 8, sub 4, checksum 4, fingerprint 4}, {position 4, key-value without value} …}
 * leaf    = {keys 4, live bytes 8, last key, {@link PackedKeys}}
 * </pre>
 */
final class IndexCacheFormat {
    /** Raise it with any change here, in {@link PackedKeys} or of the fingerprint. Other versions are ignored. */
    private static final int VERSION = 1;

    static final byte[] END = {};

    private IndexCacheFormat() {}

    record Header(long revision, long keys) {
        byte[] encode() {
            return ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES)
                    .putInt(VERSION)
                    .putLong(revision)
                    .putLong(keys)
                    .array();
        }

        static Header decode(byte[] block) {
            ByteBuffer in = ByteBuffer.wrap(block);
            if (block.length < Integer.BYTES || in.getInt() != VERSION) {
                throw new IndexCacheException("another version of akkad wrote it");
            }
            return new Header(in.getLong(), in.getLong());
        }
    }

    /** One block of records. They are numbers in an array, because a start reads them before its code is compiled. */
    static final class Records {
        private static final int COUNT_MAX = 2048;
        private static final int HEAD_BYTES_MAX = 64 << 10;
        private static final int NUMBERS = 5;

        private final int[] numbers = new int[NUMBERS * COUNT_MAX];
        private final Bytes[] heads = new Bytes[COUNT_MAX];
        private int count;
        private int headBytes;

        /** @param withHead whether a start needs more of this record than a leaf holds */
        void add(RevisionHead head, int fingerprint, boolean withHead) {
            int at = NUMBERS * count;
            numbers[at] = (int) (head.revision().main() >>> Integer.SIZE);
            numbers[at + 1] = (int) head.revision().main();
            numbers[at + 2] = (int) head.revision().sub();
            numbers[at + 3] = head.checksum();
            numbers[at + 4] = fingerprint;
            if (withHead) {
                heads[count] = head.withoutValue();
                headBytes += 2 * Integer.BYTES + head.withoutValue().length();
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
            return (long) numbers[NUMBERS * position] << Integer.SIZE | numbers[NUMBERS * position + 1] & 0xffff_ffffL;
        }

        int sub(int position) {
            return numbers[NUMBERS * position + 2];
        }

        int checksum(int position) {
            return numbers[NUMBERS * position + 3];
        }

        int fingerprint(int position) {
            return numbers[NUMBERS * position + 4];
        }

        @Nullable
        Bytes withoutValue(int position) {
            return heads[position];
        }

        byte[] encode() {
            ByteBuffer out = ByteBuffer.allocate(headsAt() + headBytes).putInt(count);
            out.asIntBuffer().put(numbers, 0, NUMBERS * count);
            out.position(headsAt());
            for (int position = 0; position < count; position++) {
                if (heads[position] != null) {
                    putBytes(out.putInt(position), heads[position].unsafeArray());
                }
            }
            return out.array();
        }

        /** Replaces the contents. {@link #END} has no records. */
        void decode(byte[] block) {
            ByteBuffer in = ByteBuffer.wrap(block);
            count = in.hasRemaining() ? in.getInt() : 0;
            in.asIntBuffer().get(numbers, 0, NUMBERS * count);
            in.position(Math.min(block.length, headsAt()));
            if (headBytes > 0) {
                Arrays.fill(heads, null);
            }
            headBytes = in.remaining();
            while (in.hasRemaining()) {
                int position = in.getInt();
                heads[position] = Bytes.wrap(getBytes(in));
            }
        }

        private int headsAt() {
            return Integer.BYTES * (1 + NUMBERS * count);
        }
    }

    /** @param filled has only settled keys */
    static byte[] encodeLeaf(FilledLeaf filled) {
        byte[] lastKey = filled.lastKey().unsafeArray();
        byte[] packed = filled.leaf().packed();
        ByteBuffer out = ByteBuffer.allocate(3 * Integer.BYTES + Long.BYTES + lastKey.length + packed.length);
        out.putInt(filled.liveKeys()).putLong(filled.liveBytes());
        return putBytes(putBytes(out, lastKey), packed).array();
    }

    static FilledLeaf decodeLeaf(byte[] block, long revision) {
        ByteBuffer in = ByteBuffer.wrap(block);
        int keys = in.getInt();
        long liveBytes = in.getLong();
        Bytes lastKey = Bytes.wrap(getBytes(in));
        return new FilledLeaf(KeyLeaf.ofSettled(getBytes(in), keys, revision), lastKey, keys, liveBytes);
    }

    static byte[] encodeSum(long fingerprints) {
        return ByteBuffer.allocate(Long.BYTES).putLong(fingerprints).array();
    }

    static long decodeSum(byte[] block) {
        return ByteBuffer.wrap(block).getLong();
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

    private static ByteBuffer putBytes(ByteBuffer out, byte[] bytes) {
        return out.putInt(bytes.length).put(bytes);
    }

    private static byte[] getBytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
