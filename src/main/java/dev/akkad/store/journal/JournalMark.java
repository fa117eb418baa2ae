package dev.akkad.store.journal;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.store.level.Checksums;
import dev.akkad.store.level.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The high-water mark beside the journal: 32 bytes {magic 4, first sequence 8, last sequence 8, last checksum 4,
 * segment 4, own checksum 4}, all big-endian, written in place after each synced batch.
 *
 * <p>Usually not synced: a power loss may bring back an older mark or tear this one, and both are harmless if the
 * journal is intact. The mark detects the opposite fault: a journal that lost its tail, or all its records.
 *
 * <p>It is always synced before the first write to a segment. So that segment must exist, and no later one can
 * hold records, unless the files come from different times.
 */
public final class JournalMark implements Closeable {
    /**
     * The contents of the mark file.
     *
     * @param last last sequence written, 0 = none
     * @param segment the newest that may hold records; format 1 wrote 0
     */
    public record Content(long first, long last, int checksum, long segment) {
        static final Content EMPTY = new Content(1, 0, 0, 0);
    }

    public static final int BYTES = 32;
    private static final int MAGIC = 0x414b4a4d;

    // Not a FileChannel: an interrupt of the writing thread would close it.
    private final RandomAccessFile file;

    private JournalMark(RandomAccessFile file) {
        this.file = file;
    }

    /** Creates the mark of an empty journal, and syncs it and its directory. */
    public static void create(Path path) throws IOException {
        Files.write(own(path), new byte[BYTES]);
        try (JournalMark mark = open(path)) {
            mark.write(Content.EMPTY);
            mark.force();
        }
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) {
            Directories.sync(parent);
        }
    }

    public static JournalMark open(Path path) throws IOException {
        return new JournalMark(new RandomAccessFile(own(path).toFile(), "rw"));
    }

    /** Reads a mark file. Returns null if it is torn. */
    public static @Nullable Content read(Path path) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        if (!Checksums.isIntact(bytes, BYTES) || buffer.getInt(0) != MAGIC) {
            return null;
        }
        return new Content(
                buffer.getLong(4), buffer.getLong(12), buffer.getInt(20), Integer.toUnsignedLong(buffer.getInt(24)));
    }

    public void write(Content content) throws IOException {
        file.seek(0);
        file.write(Checksums.sealed(ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .putLong(content.first())
                .putLong(content.last())
                .putInt(content.checksum())
                .putInt((int) content.segment())
                .array()));
    }

    public void force() throws IOException {
        file.getFD().sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
