package dev.akkad.store.records;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The store as a byte stream, as sent between members. It may be split into chunks at any offset.
 *
 * <p>{magic 4}, then records {key length 4, value length 4, key, value} in key order, then {0 4, record count 8, CRC32C
 * over all before 4}. Numbers are big-endian; no key is empty.
 */
public final class SnapshotFormat {
    private static final int MAGIC = 0x414b5331;
    private static final int HEADER_BYTES = 8;

    private SnapshotFormat() {}

    public static void requirePossible(int keyLength, int valueLength) throws IOException {
        if (keyLength < 0 || valueLength < 0 || (long) keyLength + valueLength > SizeLimits.RECORD_BYTES_MAX) {
            throw new IOException("snapshot stream has a record of impossible length");
        }
    }

    /** Turns records into bytes. It keeps their arrays until they are taken. */
    static final class Writer {
        private final ByteQueue queue = new ByteQueue();
        private final CRC32C crc = new CRC32C();
        private long count;

        Writer() {
            add(ByteBuffer.allocate(4).putInt(MAGIC).array());
        }

        long available() {
            return queue.length();
        }

        void record(byte[] key, byte[] value) {
            add(ByteBuffer.allocate(HEADER_BYTES)
                    .putInt(key.length)
                    .putInt(value.length)
                    .array());
            add(key);
            add(value);
            count++;
        }

        void end() {
            add(ByteBuffer.allocate(12).putInt(0).putLong(count).array());
            queue.add(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
        }

        /** The next bytes, at most {@code bytesMax}; null when there are none. */
        @Nullable
        Bytes take(int bytesMax) {
            return queue.poll(bytesMax);
        }

        private void add(byte[] bytes) {
            crc.update(bytes, 0, bytes.length);
            queue.add(bytes);
        }
    }

    /** Receives the records of a stream. */
    @FunctionalInterface
    public interface Sink {
        void record(byte[] key, byte[] value) throws IOException;
    }

    /** Turns bytes back into records; {@link #isComplete} only after a whole, intact stream. */
    public static final class Reader {
        private enum Part {
            MAGIC,
            HEADER,
            RECORD,
            END,
            NOTHING
        }

        private final ByteQueue queue = new ByteQueue();
        private final CRC32C crc = new CRC32C();
        private final Sink sink;
        private Part expected = Part.MAGIC;
        private int keyLength;
        /** After a key length of 0, the upper half of the record count. */
        private int valueLength;

        private long count;

        public Reader(Sink sink) {
            this.sink = sink;
        }

        public boolean isComplete() {
            return expected == Part.NOTHING;
        }

        public void add(Bytes piece) throws IOException {
            queue.add(piece.unsafeArray());
            while (queue.length() >= expectedBytes()) {
                expected = switch (expected) {
                    case MAGIC -> magic();
                    case HEADER -> header();
                    case RECORD -> record();
                    case END -> end();
                    case NOTHING -> throw new IOException("snapshot stream has trailing bytes");
                };
            }
        }

        private int expectedBytes() {
            return switch (expected) {
                case MAGIC -> Integer.BYTES;
                case HEADER, END -> HEADER_BYTES;
                case RECORD -> keyLength + valueLength;
                case NOTHING -> 1;
            };
        }

        private Part magic() throws IOException {
            if (takeInt() != MAGIC) {
                throw new IOException("snapshot stream has an unknown magic number");
            }
            return Part.HEADER;
        }

        private Part header() throws IOException {
            keyLength = takeInt();
            valueLength = takeInt();
            if (keyLength == 0) {
                return Part.END;
            }
            requirePossible(keyLength, valueLength);
            return Part.RECORD;
        }

        private Part record() throws IOException {
            sink.record(take(keyLength), take(valueLength));
            count++;
            return Part.HEADER;
        }

        private Part end() throws IOException {
            long announced = (long) valueLength << Integer.SIZE | Integer.toUnsignedLong(takeInt());
            int checksum = (int) crc.getValue();
            if (takeInt() != checksum || announced != count) {
                throw new IOException("snapshot stream is damaged: its checksum does not match");
            }
            return Part.NOTHING;
        }

        private int takeInt() {
            return ByteBuffer.wrap(take(Integer.BYTES)).getInt();
        }

        private byte[] take(int length) {
            byte[] taken = queue.take(length);
            crc.update(taken, 0, length);
            return taken;
        }
    }
}
