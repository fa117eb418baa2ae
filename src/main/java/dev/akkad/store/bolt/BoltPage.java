package dev.akkad.store.bolt;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A verified leaf or branch page: all elements lie within it, and their keys ascend. */
final class BoltPage {
    private final byte[] raw;
    private final ByteBuffer bytes;
    private final boolean branch;
    private final int count;

    /** @param bytes from the page's header to at least the end of what its elements claim */
    BoltPage(byte[] bytes, boolean branch, int count, String where) throws BoltDamagedException {
        this.raw = bytes;
        this.bytes = PageFormat.buffer(bytes);
        this.branch = branch;
        this.count = count;
        for (int i = 1; i < count; i++) {
            if (Arrays.compareUnsigned(key(i - 1), key(i)) >= 0) {
                throw new BoltDamagedException(where + ": key " + i + " does not follow the one before");
            }
        }
    }

    /** The length that the page's element table implies, including the page header. */
    static long claimed(byte[] table, boolean branch, int count, String where) throws BoltDamagedException {
        ByteBuffer buffer = PageFormat.buffer(table);
        long end = PageFormat.HEADER_BYTES + (long) count * PageFormat.ELEMENT_BYTES;
        long tableEnd = end;
        for (int i = 0; i < count; i++) {
            int at = at(i);
            long position = at + Integer.toUnsignedLong(buffer.getInt(at + (branch ? 0 : 4)));
            long key = Integer.toUnsignedLong(buffer.getInt(at + (branch ? 4 : 8)));
            long value = branch ? 0 : Integer.toUnsignedLong(buffer.getInt(at + 12));
            if (position < tableEnd) {
                throw new BoltDamagedException(where + ": element " + i + " lies in the table of elements");
            }
            end = Math.max(end, position + key + value);
        }
        return end;
    }

    boolean isBranch() {
        return branch;
    }

    int count() {
        return count;
    }

    private static int at(int element) {
        return PageFormat.HEADER_BYTES + element * PageFormat.ELEMENT_BYTES;
    }

    int keyAt(int element) {
        return at(element) + bytes.getInt(at(element) + (branch ? 0 : 4));
    }

    byte[] key(int element) {
        return copy(keyAt(element), bytes.getInt(at(element) + (branch ? 4 : 8)));
    }

    byte[] value(int element) {
        int at = at(element);
        return copy(at + bytes.getInt(at + 4) + bytes.getInt(at + 8), bytes.getInt(at + 12));
    }

    int flags(int element) {
        return bytes.getInt(at(element));
    }

    long child(int element) {
        return bytes.getLong(at(element) + 8);
    }

    private byte[] copy(int from, int length) {
        return Arrays.copyOfRange(raw, from, from + length);
    }
}
