package dev.akkad.store.records;

import dev.akkad.base.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A FIFO of bytes that copies each once, when it is taken. */
final class ByteQueue {
    private final Deque<byte[]> arrays = new ArrayDeque<>();
    private int takenOfFirst;
    private long length;

    long length() {
        return length;
    }

    /** The caller must not change {@code bytes} afterwards. */
    void add(byte[] bytes) {
        if (bytes.length > 0) {
            arrays.add(bytes);
            length += bytes.length;
        }
    }

    /** The next {@code count} bytes, which must be there. */
    byte[] take(int count) {
        byte[] taken = new byte[count];
        for (int at = 0; at < count; ) {
            byte[] first = arrays.element();
            int part = Math.min(count - at, first.length - takenOfFirst);
            System.arraycopy(first, takenOfFirst, taken, at, part);
            at += part;
            takenOfFirst += part;
            if (takenOfFirst == first.length) {
                arrays.remove();
                takenOfFirst = 0;
            }
        }
        length -= count;
        return taken;
    }

    /** The next bytes, at most {@code countMax}; null when there are none. */
    @Nullable
    Bytes poll(int countMax) {
        return length == 0 ? null : Bytes.wrap(take((int) Math.min(countMax, length)));
    }
}
