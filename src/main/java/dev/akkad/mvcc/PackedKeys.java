package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.Arrays;

/**
 * Ascending keys with one put each, in one array. Neighbours share most of their bytes, so an entry holds only the
 * rest:
 *
 * <pre>
 * {bytes shared with the key before, length of the suffix, suffix, length of the put, put}
 * put = {main, sub, main − create revision, version, size, padding}
 * </pre>
 *
 * <p>All numbers are varints. An entry shares as much as it can, which lets a search skip most entries unread.
 */
final class PackedKeys {
    private static final byte[] NOTHING = {};
    private static final int VARINT_BYTES_MAX = 10;

    /** The seven numbers of an entry, and the length of its put. */
    private static final int NUMBERS_BYTES_MAX = 7 * VARINT_BYTES_MAX + 1;

    /** Nearly every later put of the key fits into this many bytes, and so can be written over the earlier one. */
    private static final int PUT_BYTES_MIN = 14;

    private PackedKeys() {}

    /** Reads the entries in order. It begins before the first. */
    static final class Cursor {
        private final byte[] packed;
        private int position;
        private int index = -1;
        private byte[] key = NOTHING;

        // Of the current entry.
        private int begin;
        private int shared;
        private int suffixBegin;
        private int suffixEnd;
        private int end;

        /** After {@link #seek}, how many bytes the entry before the current one shares with the sought key. */
        private int matched;

        Cursor(byte[] packed) {
            this.packed = packed;
        }

        /** Returns false at the end. */
        boolean next() {
            if (!skip()) {
                return false;
            }
            key = keyAfter(key);
            return true;
        }

        /** Moves a new cursor to the first entry that is not below this key. Returns whether that is the key's. */
        boolean seek(Bytes sought) {
            byte[] target = sought.unsafeArray();
            while (skip()) {
                if (shared > matched) {
                    continue; // it differs from the target where the entry before does, and so is below it too
                }
                if (shared == matched) {
                    int same = Arrays.mismatch(packed, suffixBegin, suffixEnd, target, matched, target.length);
                    if (same < 0) {
                        key = target; // never part of a larger array, so a history may keep it
                        return true;
                    }
                    if (Arrays.compareUnsigned(
                                    packed, suffixBegin + same, suffixEnd, target, matched + same, target.length)
                            < 0) {
                        matched += same;
                        continue;
                    }
                }
                key = keyAfter(target);
                break;
            }
            return false;
        }

        /** Like {@link #next}, but it loses track of the keys. */
        boolean skip() {
            index++;
            begin = end;
            if (isAtEnd()) {
                return false;
            }
            position = begin;
            shared = (int) varint();
            int suffixLength = (int) varint();
            suffixBegin = position;
            suffixEnd = suffixBegin + suffixLength;
            end = suffixEnd + 1 + packed[suffixEnd];
            return true;
        }

        /** @param before begins with the shared bytes */
        private byte[] keyAfter(byte[] before) {
            byte[] whole = Arrays.copyOf(before, shared + suffixEnd - suffixBegin);
            System.arraycopy(packed, suffixBegin, whole, shared, suffixEnd - suffixBegin);
            return whole;
        }

        boolean isAtEnd() {
            return begin == packed.length;
        }

        /** At the end, the number of entries. */
        int index() {
            return index;
        }

        Bytes key() {
            return Bytes.wrap(key);
        }

        /** Of the entry's put. */
        long main() {
            position = suffixEnd + 1;
            return varint();
        }

        /** A new history of the entry's put. */
        KeyHistory history() {
            position = suffixEnd + 1;
            long main = varint();
            return KeyHistory.ofPut(key, main, varint(), main - varint(), varint(), (int) varint());
        }

        /** @param put from {@link Writer#putOf} */
        boolean hasRoomFor(byte[] put) {
            return put.length <= end - suffixEnd - 1;
        }

        void overwrite(byte[] put) {
            System.arraycopy(put, 0, packed, suffixEnd + 1, put.length);
        }

        /** A put that is being overwritten reads as nonsense, but must not throw: its reader will try again. */
        private long varint() {
            long value = 0;
            for (int shift = 0; position < packed.length; shift += 7) {
                byte next = packed[position++];
                value |= (long) (next & 0x7f) << shift;
                if (next >= 0) {
                    break;
                }
            }
            return value;
        }
    }

    /** Writes entries in ascending order. */
    static final class Writer {
        private byte[] bytes;
        private int length;
        private byte[] lastKey = NOTHING;

        /** Of the array that it continues. They are copied at the end, when the length is known. */
        private int keptBytes;

        Writer(int expectedBytes) {
            this.bytes = new byte[expectedBytes];
        }

        /** Continues the entries that are below {@code sought}. @param at has just sought that key */
        static Writer before(Cursor at, Bytes sought) {
            Writer writer = new Writer(sought.length() + 2 * NUMBERS_BYTES_MAX);
            writer.keptBytes = at.begin;
            // Of the last key it needs only the part that sought has too: keys from sought on cannot share more.
            writer.lastKey = Arrays.copyOf(sought.unsafeArray(), at.matched);
            return writer;
        }

        static byte[] putOf(KeyHistory singlePut) {
            Writer writer = new Writer(NUMBERS_BYTES_MAX);
            writer.addPut(singlePut);
            return writer.finish();
        }

        /** Of a history that is more than one put, it writes only the key and the padding. */
        void add(KeyHistory history) {
            addKey(history.keyBytes());
            int putAt = ++length;
            if (history.isSinglePut()) {
                addPut(history);
            }
            length = Math.max(length, putAt + PUT_BYTES_MIN);
            bytes[putAt - 1] = (byte) (length - putAt);
        }

        private void addPut(KeyHistory history) {
            varint(history.firstMain());
            varint(history.firstSub());
            varint(history.firstMain() - history.firstCreate());
            varint(history.firstVersion());
            varint(history.liveBytes());
        }

        /** Ends with the entries from the cursor's on. Only the first of them gets another neighbour. */
        byte[] finishWith(Cursor rest) {
            int tailBytes = 0;
            if (!rest.isAtEnd()) {
                addKey(rest.key);
                tailBytes = rest.packed.length - rest.suffixEnd;
            }
            byte[] whole = Arrays.copyOf(rest.packed, keptBytes + length + tailBytes);
            System.arraycopy(bytes, 0, whole, keptBytes, length);
            System.arraycopy(rest.packed, rest.packed.length - tailBytes, whole, keptBytes + length, tailBytes);
            return whole;
        }

        byte[] finish() {
            return Arrays.copyOf(bytes, length);
        }

        int length() {
            return length;
        }

        private void addKey(byte[] key) {
            int mismatch = Arrays.mismatch(lastKey, key);
            int shared = mismatch < 0 ? key.length : mismatch;
            makeRoom(key.length - shared + NUMBERS_BYTES_MAX);
            varint(shared);
            varint(key.length - shared);
            System.arraycopy(key, shared, bytes, length, key.length - shared);
            length += key.length - shared;
            lastKey = key;
        }

        private void makeRoom(int more) {
            if (more > bytes.length - length) {
                bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * length));
            }
        }

        private void varint(long value) {
            long rest = value;
            for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
                bytes[length++] = (byte) (rest | 0x80);
            }
            bytes[length++] = (byte) rest;
        }
    }
}
