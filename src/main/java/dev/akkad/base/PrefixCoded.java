package dev.akkad.base;

import java.util.Arrays;

/**
 * Keys with a number each, in one array. An entry holds only what differs from the key before it:
 *
 * <pre>
 * {bytes shared with the key before, length of the suffix, suffix, number}
 * </pre>
 */
public final class PrefixCoded {
    private static final byte[] NOTHING = {};
    private static final int VARINTS_BYTES_MAX = 20;
    private static final int LOOPED_BYTES_MAX = 16;

    private PrefixCoded() {}

    /** How many bytes both begin with. */
    public static int sharedBytes(Bytes a, Bytes b) {
        int mismatch = Arrays.mismatch(a.unsafeArray(), b.unsafeArray());
        return mismatch < 0 ? a.length() : mismatch;
    }

    /** How many bytes of a suffix match those of a key from {@code keyFrom} on. */
    public static int matchingBytes(byte[] suffix, int from, int to, byte[] key, int keyFrom) {
        int length = Math.min(to - from, key.length - keyFrom);
        int same = 0;
        // Most suffixes differ within a few bytes, for which a loop is quicker than Arrays.mismatch.
        for (; same < Math.min(length, LOOPED_BYTES_MAX); same++) {
            if (suffix[from + same] != key[keyFrom + same]) {
                return same;
            }
        }
        int mismatch =
                same == length ? -1 : Arrays.mismatch(suffix, from, from + length, key, keyFrom, keyFrom + length);
        return mismatch < 0 ? length : mismatch;
    }

    /** Appends entries. Those that a {@link #reader} has been given never change. */
    public static final class Writer {
        private byte[] bytes;
        private int length;
        private Bytes last;

        public Writer() {
            this(NOTHING, 0, Bytes.EMPTY);
        }

        private Writer(byte[] bytes, int length, Bytes last) {
            this.bytes = bytes;
            this.length = length;
            this.last = last;
        }

        public void add(Bytes key, long number) {
            int shared = sharedBytes(last, key);
            int suffix = key.length() - shared;
            if (suffix + VARINTS_BYTES_MAX > bytes.length - length) {
                bytes = Arrays.copyOf(bytes, length + length / 2 + suffix + VARINTS_BYTES_MAX);
            }
            varint(shared);
            varint(suffix);
            System.arraycopy(key.unsafeBacking(), key.offset() + shared, bytes, length, suffix);
            length += suffix;
            varint(number);
            last = key;
        }

        public int length() {
            return length;
        }

        /** For the entries so far. */
        public Reader reader() {
            return new Reader(bytes, length);
        }

        /** Returns all entries, and keeps nothing else. */
        public byte[] finish() {
            bytes = Arrays.copyOf(bytes, length);
            last = Bytes.EMPTY;
            return bytes;
        }

        /** Ends with the entries from the reader's on. */
        public byte[] finishWith(Reader rest) {
            if (!rest.isAtEnd()) {
                add(rest.key(), rest.number);
            }
            byte[] whole = Arrays.copyOf(bytes, length + rest.length - rest.position);
            System.arraycopy(rest.bytes, rest.position, whole, length, whole.length - length);
            return whole;
        }

        private void varint(long value) {
            long rest = value;
            for (; rest >>> 7 != 0; rest >>>= 7) {
                bytes[length++] = (byte) (rest | 0x80);
            }
            bytes[length++] = (byte) rest;
        }
    }

    /** Reads the entries in order. It begins before the first. */
    public static final class Reader {
        private final byte[] bytes;
        private final int length;
        private int begin;
        private int position;
        private byte[] key = NOTHING;
        private int keyLength;
        private long number;

        /** After {@link #seek}, how many bytes the entry before the current one shares with the sought key. */
        private int matched;

        public Reader(byte[] bytes) {
            this(bytes, bytes.length);
        }

        private Reader(byte[] bytes, int length) {
            this.bytes = bytes;
            this.length = length;
        }

        /** Returns false at the end. */
        public boolean next() {
            begin = position;
            if (isAtEnd()) {
                return false;
            }
            int shared = (int) varint();
            int suffix = (int) varint();
            keyLength = shared + suffix;
            if (keyLength > key.length) {
                key = Arrays.copyOf(key, keyLength);
            }
            System.arraycopy(bytes, position, key, shared, suffix);
            position += suffix;
            number = varint();
            return true;
        }

        /**
         * Among ascending keys, moves a new reader to the first that is not below this one. Returns whether it is
         * equal.
         */
        public boolean seek(Bytes sought) {
            byte[] target = sought.unsafeArray();
            for (begin = position; !isAtEnd(); begin = position) {
                int shared = (int) varint();
                int suffixEnd = (int) varint() + position;
                // An entry that shares more differs from the target where the one before does, and so is below it too.
                if (shared < matched || shared == matched && !isBelow(target, suffixEnd)) {
                    position = begin;
                    key = target.clone();
                    next();
                    return Arrays.equals(key, 0, keyLength, target, 0, target.length);
                }
                position = suffixEnd;
                varint();
            }
            return false;
        }

        /** Compares the suffix at the position, and raises {@link #matched} if it is below the rest of the target. */
        private boolean isBelow(byte[] target, int suffixEnd) {
            int at = position + matchingBytes(bytes, position, suffixEnd, target, matched);
            int same = matched + at - position;
            boolean isBelow =
                    same < target.length && (at == suffixEnd || Byte.compareUnsigned(bytes[at], target[same]) < 0);
            matched = isBelow ? same : matched;
            return isBelow;
        }

        /** Continues the entries below the key that was just sought, with keys from that one on. */
        public Writer writerBefore(Bytes sought) {
            int room = sought.length() + 2 * VARINTS_BYTES_MAX;
            return new Writer(Arrays.copyOf(bytes, begin + room), begin, sought.copyOfRange(0, matched));
        }

        public boolean isAtEnd() {
            return begin == length;
        }

        /** The length of the entries after the current one. */
        public int remaining() {
            return length - position;
        }

        public Bytes key() {
            return Bytes.wrap(Arrays.copyOf(key, keyLength));
        }

        public long number() {
            return number;
        }

        private long varint() {
            long value = 0;
            int shift = 0;
            do {
                value |= (bytes[position] & 0x7fL) << shift;
                shift += 7;
            } while (bytes[position++] < 0);
            return value;
        }
    }
}
