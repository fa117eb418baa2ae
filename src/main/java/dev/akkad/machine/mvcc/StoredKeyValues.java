package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A list of encoded key-values, packed into a few large arrays and decoded on access.
 *
 * <p>A range of 200,000 keys can be hundreds of megabytes. As objects that would be a million, which the garbage
 * collector moves one by one during a pause; a few thousand arrays are copied as blocks. The bytes are also the wire
 * format, so a response needs no re-encoding.
 *
 * <p>A limited number of long elements stay unpacked, so that other lists can {@linkplain #shared share} them.
 */
public final class StoredKeyValues extends AbstractList<KeyValue> implements RandomAccess {
    /** Overhead per element. */
    public static final int ENTRY_BYTES = 16;

    private static final int CHUNK_BYTES_MIN = 512;
    private static final int CHUNK_BYTES_MAX = 32 * 1024;
    /** A longer element is a chunk of its own, which spares a copy and the unused end of a packed chunk. */
    private static final int COPIED_BYTES_MAX = 8 * 1024;

    /** Further overhead per shared element, in four objects; hence the next two limits. */
    static final int SHARED_ENTRY_BYTES = 150;

    static final int SHARED_BYTES_MIN = 1024;

    static final int SHARED_MAX = 16 * 1024;

    private static final int CHUNK = 0;
    private static final int BEGIN = 1;
    private static final int LENGTH = 2;
    private static final int PLACE_INTS = 3;

    private final Bytes[] chunks;
    /** Per element: its chunk's number, its offset in that chunk, and its length. */
    private final int[] places;

    private final Map<Revision, Bytes> shared;
    private final long heldBytes;

    private StoredKeyValues(Builder builder) {
        this.chunks = builder.chunks.toArray(new Bytes[0]);
        this.places = Arrays.copyOf(builder.places, builder.size * PLACE_INTS);
        this.shared = Collections.unmodifiableMap(builder.shared);
        this.heldBytes = builder.heldBytes;
    }

    /** Takes encoded key-values in order, for one list. */
    public static final class Builder {
        private final List<Bytes> chunks = new ArrayList<>();
        private final Map<Revision, Bytes> shared = new HashMap<>();
        private byte[] open = {};
        private int openNumber;
        private int used;
        private int[] places = new int[16 * PLACE_INTS];
        private int size;
        private long heldBytes;

        /** @param stored the whole record of {@code revision}, which other lists may then share */
        public void add(Revision revision, Bytes stored) {
            if (stored.length() >= SHARED_BYTES_MIN && shared.size() < SHARED_MAX) {
                shared.put(revision, stored);
                heldBytes += SHARED_ENTRY_BYTES;
                addChunk(stored);
            } else {
                add(stored);
            }
        }

        /** @param encoded as {@link KeyValueCodec} writes it */
        public void add(Bytes encoded) {
            if (encoded.length() > COPIED_BYTES_MAX) {
                addChunk(encoded);
            } else {
                pack(encoded);
            }
        }

        private void addChunk(Bytes encoded) {
            place(chunks.size(), 0, encoded.length());
            chunks.add(encoded);
        }

        private void pack(Bytes encoded) {
            int length = encoded.length();
            if (open.length == 0 || length > open.length - used) {
                open = new byte[Math.max(length, nextChunkBytes())];
                openNumber = chunks.size();
                chunks.add(Bytes.wrap(open));
                used = 0;
            }
            encoded.copyTo(open, used);
            place(openNumber, used, length);
            used += length;
        }

        private int nextChunkBytes() {
            return Math.min(CHUNK_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, 2 * open.length));
        }

        private void place(int chunk, int begin, int length) {
            int at = size++ * PLACE_INTS;
            if (at == places.length) {
                places = Arrays.copyOf(places, 2 * at);
            }
            places[at + CHUNK] = chunk;
            places[at + BEGIN] = begin;
            places[at + LENGTH] = length;
            heldBytes += ENTRY_BYTES + length;
        }

        public long heldBytes() {
            return heldBytes;
        }

        public StoredKeyValues build() {
            return new StoredKeyValues(this);
        }
    }

    /** Receives the bytes of one key-value. @param <E> the exception it may throw */
    @FunctionalInterface
    public interface Sink<E extends Exception> {
        void write(byte[] array, int offset, int length) throws E;
    }

    @Override
    public KeyValue get(int index) {
        Objects.checkIndex(index, size());
        Bytes chunk = chunk(index);
        // The value of a large record stays in its array, which other responses may share.
        return KeyValueCodec.decode(
                encodedLength(index) > CHUNK_BYTES_MAX
                        ? chunk
                        : chunk.copyOfRange(begin(index), begin(index) + encodedLength(index)));
    }

    @Override
    public int size() {
        return places.length / PLACE_INTS;
    }

    public int encodedLength(int index) {
        return places[index * PLACE_INTS + LENGTH];
    }

    /** The records that another list can hold without retaining more of this one. Always the same object. */
    public Map<Revision, Bytes> shared() {
        return shared;
    }

    /** Writes one element, encoded as {@code mvccpb.KeyValue}. */
    public <E extends Exception> void write(int index, Sink<E> sink) throws E {
        Bytes chunk = chunk(index);
        sink.write(chunk.unsafeBacking(), chunk.offset() + begin(index), encodedLength(index));
    }

    /** The elements that are longer than this, which must exceed the length of a packed chunk. */
    public List<Bytes> recordsAbove(int bytes) {
        return Arrays.stream(chunks).filter(chunk -> chunk.length() > bytes).toList();
    }

    /** The approximate heap size of the list. */
    public long heldBytes() {
        return heldBytes;
    }

    private Bytes chunk(int index) {
        return chunks[places[index * PLACE_INTS + CHUNK]];
    }

    private int begin(int index) {
        return places[index * PLACE_INTS + BEGIN];
    }
}
