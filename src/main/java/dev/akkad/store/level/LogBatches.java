package dev.akkad.store.level;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches of a write-ahead log without a driver. A batch is {sequence 8, count 4}, then each operation as
 * {1, key, value} or {0, key}; a key or value follows its length, a varint.
 */
public final class LogBatches implements Closeable {
    /**
     * A put or a delete.
     *
     * @param sequence LevelDB's own number of the operation
     * @param value null for a delete
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and a value may be too large to copy
    public record Operation(long sequence, byte[] key, byte @Nullable [] value) {}

    private static final int HEADER_BYTES = 12;

    private final Path file;
    private final LogScan scan;
    private ByteBuffer fragment = ByteBuffer.allocate(0);
    private long nextSequence;

    public LogBatches(Path file) throws IOException {
        this.file = file;
        this.scan = new LogScan(file);
    }

    /** The next complete batch; null after the last one. */
    public @Nullable List<Operation> next() throws IOException {
        try {
            nextFragment();
            ByteBuffer header = ByteBuffer.wrap(read(HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
            long sequence = header.getLong();
            List<Operation> batch = new ArrayList<>();
            for (int left = header.getInt(); left > 0; left--) {
                boolean isPut = unread().get() != 0;
                batch.add(new Operation(sequence++, read(length()), isPut ? read(length()) : null));
            }
            if (fragment.hasRemaining() || scan.isInsideWrite()) {
                throw damaged();
            }
            nextSequence = sequence;
            return batch;
        } catch (EOFException e) {
            return null;
        }
    }

    private int length() throws IOException {
        long length = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = unread().get();
            length |= (long) (next & 0x7f) << shift;
            if (next >= 0 && length <= Integer.MAX_VALUE) {
                return (int) length;
            }
        }
        throw damaged();
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int part = Math.min(length - done, unread().remaining());
            fragment.get(bytes, done, part);
            done += part;
        }
        return bytes;
    }

    private ByteBuffer unread() throws IOException {
        while (!fragment.hasRemaining()) {
            if (!scan.isInsideWrite()) {
                throw damaged();
            }
            nextFragment();
        }
        return fragment;
    }

    private void nextFragment() throws IOException {
        ByteBuffer next = scan.fragment();
        if (next == null) {
            throw new EOFException();
        }
        fragment = next;
    }

    /**
     * Call after the last batch. Throws if a later batch follows bytes that cannot be read. A value in a torn batch may
     * itself hold a LevelDB log, so only a batch whose sequence and first key follow those read counts as later.
     *
     * @return whether a torn batch ends the log
     */
    public boolean verifyEnd(Predicate<byte[]> isLaterKey) throws IOException {
        LogScan.Rest rest = scan.rest(batch -> batch.remaining() > HEADER_BYTES + 2
                && batch.getLong(batch.position()) > nextSequence
                && isLaterKey.test(firstKey(batch)));
        if (rest == LogScan.Rest.DAMAGED) {
            throw damaged();
        }
        return rest == LogScan.Rest.TORN;
    }

    /** Right only for a key below 128 bytes, whose length is one byte. */
    private static byte[] firstKey(ByteBuffer batch) {
        int length = batch.position(batch.position() + HEADER_BYTES + 1).get() & 0x7f;
        byte[] key = new byte[Math.min(length, batch.remaining())];
        batch.get(key);
        return key;
    }

    long wholeBytes() {
        return scan.wholeBytes();
    }

    private DamagedException damaged() {
        return new DamagedException("damaged LevelDB log " + file);
    }

    @Override
    public void close() throws IOException {
        scan.close();
    }
}
