package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A list of encoded key-values, packed into a few large arrays and decoded on access.
 *
 * <p>A range of 200,000 keys can be hundreds of megabytes. As objects that would be a million, which the garbage
 * collector moves one by one during a pause; a few thousand arrays are copied as blocks. The bytes are also the wire
 * format, so a response needs no re-encoding.
 */
public final class StoredKeyValues extends AbstractList<KeyValue> implements RandomAccess {
    /** Overhead per element. */
    public static final int ENTRY_BYTES = 16;

    private static final int CHUNK_BYTES_MIN = 512;
    private static final int CHUNK_BYTES_MAX = 32 * 1024;
    /** A longer element is a chunk of its own, which spares a copy and the unused end of a shared chunk. */
    private static final int COPIED_BYTES_MAX = 8 * 1024;

    private static final byte[] NO_CHUNK = {};

    private final Bytes[] chunks;
    /** Per element: its end offset in the upper 32 bits, its chunk number in the lower. */
    private final long[] ends;

    private final long encodedBytes;

    private StoredKeyValues(Bytes[] chunks, long[] ends, long encodedBytes) {
        this.chunks = chunks;
        this.ends = ends;
        this.encodedBytes = encodedBytes;
    }

    /** Takes encoded key-values in order. */
    public static final class Builder {
        private final List<Bytes> chunks = new ArrayList<>();
        private byte[] last = NO_CHUNK;
        private int used;
        private long[] ends = new long[CHUNK_BYTES_MIN / ENTRY_BYTES];
        private int size;
        private long encodedBytes;

        /** @param encoded as {@link KeyValueCodec} writes it */
        public void add(Bytes encoded) {
            int length = encoded.length();
            if (length > COPIED_BYTES_MAX) {
                chunks.add(encoded);
                last = NO_CHUNK;
                used = 0;
            } else {
                if (last == NO_CHUNK || length > last.length - used) {
                    last = new byte[Math.max(length, nextChunkBytes())];
                    chunks.add(Bytes.wrap(last));
                    used = 0;
                }
                encoded.copyTo(last, used);
            }
            used += length;
            encodedBytes += length;
            if (size == ends.length) {
                ends = Arrays.copyOf(ends, 2 * size);
            }
            ends[size++] = place(chunks.size() - 1, used);
        }

        private int nextChunkBytes() {
            return Math.min(CHUNK_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, 2 * last.length));
        }

        public StoredKeyValues build() {
            return new StoredKeyValues(chunks.toArray(new Bytes[0]), Arrays.copyOf(ends, size), encodedBytes);
        }
    }

    /** Receives the bytes of one key-value. @param <E> the exception it may throw */
    @FunctionalInterface
    public interface Sink<E extends Exception> {
        void write(byte[] array, int offset, int length) throws E;
    }

    @Override
    public KeyValue get(int index) {
        Objects.checkIndex(index, ends.length);
        return KeyValueCodec.decode(chunk(index).copyOfRange(begin(index), end(index)));
    }

    @Override
    public int size() {
        return ends.length;
    }

    public int encodedLength(int index) {
        return end(index) - begin(index);
    }

    /** Writes one element, encoded as {@code mvccpb.KeyValue}. */
    public <E extends Exception> void write(int index, Sink<E> sink) throws E {
        Bytes chunk = chunk(index);
        sink.write(chunk.unsafeBacking(), chunk.offset() + begin(index), encodedLength(index));
    }

    /** The approximate heap size of the list. */
    public long heldBytes() {
        return encodedBytes + (long) ENTRY_BYTES * ends.length;
    }

    private Bytes chunk(int index) {
        return chunks[chunkNumber(index)];
    }

    private int begin(int index) {
        return index == 0 || chunkNumber(index - 1) != chunkNumber(index) ? 0 : end(index - 1);
    }

    private int chunkNumber(int index) {
        return (int) ends[index];
    }

    private int end(int index) {
        return (int) (ends[index] >>> Integer.SIZE);
    }

    private static long place(int chunkNumber, int end) {
        return (long) end << Integer.SIZE | chunkNumber;
    }
}
