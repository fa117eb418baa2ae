package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.PrefixCoded;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Ascending keys with one put each, in one array. Neighbours share most of their bytes, so an entry holds only the
 * rest:
 *
 * <pre>
 * {bytes shared with the key before, length of the suffix, suffix, length of the put, handle, put}
 * put = {main, sub, main − create revision, version, size, padding}
 *     | {main, sub, main − create revision, version, main of the delete − main, sub of the delete, padding}
 * </pre>
 *
 * <p>The length of the put is one byte. If its top bit is set, the put is out of date, and the four bytes of the handle
 * name the key's history in {@link UnsettledKeys}. The next bit marks the second form, of a deleted key, in which
 * version 0 stands for a put that is compacted. All other numbers are varints. An entry shares as much as it can, which
 * lets a search skip most entries unread. {@link IndexCacheFormat} stores this layout.
 */
final class PackedKeys {
    private static final byte[] NOTHING = {};
    private static final int VARINT_BYTES_MAX = 10;

    private static final int ATTACHED = 0x80;
    private static final int DELETED = 0x40;
    private static final int LENGTH_MASK = DELETED - 1;
    private static final VarHandle BYTE = MethodHandles.arrayElementVarHandle(byte[].class);

    /** The length of the put, and the handle. */
    private static final int PUT_AT = 1 + Integer.BYTES;

    /** All of an entry but its suffix. */
    private static final int NUMBERS_BYTES_MAX = 8 * VARINT_BYTES_MAX + PUT_AT;

    /** Nearly every later put of the key fits into this many bytes, and so can be written over the earlier one. */
    private static final int PUT_BYTES_MIN = 14;

    private PackedKeys() {}

    private static void setHandle(byte[] packed, int suffixEnd, int handle) {
        for (int i = 0; i < Integer.BYTES; i++) {
            packed[suffixEnd + 1 + i] = (byte) (handle >>> Byte.SIZE * i);
        }
    }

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

        /**
         * Like {@link #next}, without any allocation. Only for the writer.
         *
         * @param piece holds the key of the entry before, and is filled with this one
         */
        boolean nextInto(KeyPiece piece) {
            if (!nextKeyInto(piece)) {
                return false;
            }
            if ((packed[suffixEnd] & ATTACHED) != 0) {
                piece.handle = handle();
            } else if (isDeleted()) {
                long main = main();
                piece.setPut(main, varint(), main - varint(), varint(), 0);
                piece.setDelete(main + varint(), varint());
            } else {
                long main = main();
                piece.setPut(main, varint(), main - varint(), varint(), (int) varint());
            }
            return true;
        }

        /** The same for the key alone, and for any thread. */
        boolean nextKeyInto(KeyPiece piece) {
            if (!skip()) {
                return false;
            }
            piece.setKey(shared, packed, suffixBegin, suffixEnd);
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
                    int at = suffixBegin + PrefixCoded.matchingBytes(packed, suffixBegin, suffixEnd, target, matched);
                    int same = matched + at - suffixBegin;
                    if (at == suffixEnd && same == target.length) {
                        key = target; // never part of a larger array, so a history may keep it
                        return true;
                    }
                    if (at == suffixEnd || same < target.length && Byte.compareUnsigned(packed[at], target[same]) < 0) {
                        matched = same;
                        continue;
                    }
                }
                key = keyAfter(target);
                break;
            }
            return false;
        }

        /** Like {@link #next}, but it loses track of the keys. */
        private boolean skip() {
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
            end = suffixEnd + PUT_AT + (packed[suffixEnd] & LENGTH_MASK);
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

        /** The length of the entries after the current one. */
        int remaining() {
            return packed.length - end;
        }

        /** At the end, the number of entries. */
        int index() {
            return index;
        }

        /** Must not be changed. */
        byte[] key() {
            return key;
        }

        /** Whether the key has a history in place of its put. */
        boolean isAttached() {
            return ((byte) BYTE.getAcquire(packed, suffixEnd) & ATTACHED) != 0;
        }

        /** Of an attached key. It may be any number if the writer has settled the key since. */
        int handle() {
            int handle = 0;
            for (int i = 0; i < Integer.BYTES; i++) {
                handle |= (packed[suffixEnd + 1 + i] & 0xff) << Byte.SIZE * i;
            }
            return handle;
        }

        void attach(int handle) {
            setHandle(packed, suffixEnd, handle);
            BYTE.setRelease(packed, suffixEnd, (byte) (packed[suffixEnd] | ATTACHED));
        }

        /** Of a key that is not attached. */
        boolean isDeleted() {
            return (packed[suffixEnd] & DELETED) != 0;
        }

        /** Whether the key is attached or deleted. */
        boolean isChanged() {
            return ((byte) BYTE.getAcquire(packed, suffixEnd) & ~LENGTH_MASK) != 0;
        }

        /** Of the entry's put. */
        long main() {
            position = suffixEnd + PUT_AT;
            return varint();
        }

        /** A new history of the entry, which has this key. */
        KeyHistory history(byte[] ofKey) {
            long main = main();
            return isDeleted()
                    ? KeyHistory.ofDeleted(ofKey, main, varint(), main - varint(), varint(), main + varint(), varint())
                    : KeyHistory.ofPut(ofKey, main, varint(), main - varint(), varint(), (int) varint());
        }

        /** @param put from {@link Writer#putOf} */
        boolean hasRoomFor(byte[] put) {
            return put.length <= end - suffixEnd - PUT_AT;
        }

        /** Overwrites the put, and then detaches the history. */
        void settle(byte[] put, boolean isDeleted) {
            System.arraycopy(put, 0, packed, suffixEnd + PUT_AT, put.length);
            BYTE.setRelease(packed, suffixEnd, (byte) (packed[suffixEnd] & LENGTH_MASK | (isDeleted ? DELETED : 0)));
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

        /** Only its key is used. */
        private final KeyPiece last = new KeyPiece();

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
            writer.last.setKey(0, sought.unsafeArray(), 0, at.matched);
            return writer;
        }

        static byte[] putOf(KeyHistory packable) {
            Writer writer = new Writer(NUMBERS_BYTES_MAX);
            KeyPiece put = new KeyPiece();
            put.setPackable(packable);
            writer.addPut(put);
            return writer.finish();
        }

        void add(KeyPiece piece) {
            addKey(piece.key, piece.keyLength);
            int suffixEnd = length;
            int putAt = suffixEnd + PUT_AT;
            length = putAt;
            if (piece.isPacked()) {
                addPut(piece);
            } else {
                setHandle(bytes, suffixEnd, piece.handle);
            }
            length = Math.max(length, putAt + PUT_BYTES_MIN);
            int form = piece.isDeleted() ? DELETED : 0;
            bytes[suffixEnd] = (byte) (length - putAt | (piece.isPacked() ? form : ATTACHED));
        }

        private void addPut(KeyPiece put) {
            varint(put.main);
            varint(put.sub);
            varint(put.main - put.create);
            varint(put.version);
            if (put.isDeleted()) {
                varint(put.deleteMain - put.main);
                varint(put.deleteSub);
            } else {
                varint(put.size);
            }
        }

        /** Ends with the entries from the cursor's on. Only the first of them gets another neighbour. */
        byte[] finishWith(Cursor rest) {
            int tailBytes = 0;
            if (!rest.isAtEnd()) {
                addKey(rest.key, rest.key.length);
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

        Bytes lastKey() {
            return Bytes.wrap(last.copyOfKey());
        }

        int length() {
            return length;
        }

        private void addKey(byte[] key, int keyLength) {
            int mismatch = Arrays.mismatch(last.key, 0, last.keyLength, key, 0, keyLength);
            int shared = mismatch < 0 ? keyLength : mismatch;
            makeRoom(keyLength - shared + NUMBERS_BYTES_MAX);
            varint(shared);
            varint(keyLength - shared);
            System.arraycopy(key, shared, bytes, length, keyLength - shared);
            length += keyLength - shared;
            last.setKey(shared, key, shared, keyLength);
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
