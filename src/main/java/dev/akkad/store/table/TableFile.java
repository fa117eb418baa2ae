package dev.akkad.store.table;

import dev.akkad.store.level.DamagedException;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** A table's file, open for reading until the store and its last reader have released it, even if it is deleted. */
final class TableFile {
    /** The JDK reads through native memory of the same length. This much stays in the processor's cache. */
    private static final int PIECE_BYTES = 120 << 10;

    private static final long UNKNOWN = -1;

    final Path path;
    final long number;
    // Not a channel: an interrupt of one reader would close it for all.
    private final RandomAccessFile file;
    private final Damage damage;
    private final AtomicInteger references = new AtomicInteger(1);

    /** The file's pointer, guarded by {@code this}. */
    private long position;

    TableFile(Path directory, long number, Damage damage) throws IOException {
        this.damage = damage;
        this.path = path(directory, number);
        this.number = number;
        this.file = new RandomAccessFile(path.toFile(), "r");
    }

    static Path path(Path directory, long number) {
        String digits = Long.toString(number);
        return directory.resolve("0".repeat(Math.max(0, 6 - digits.length())) + digits + ".sst");
    }

    long length() throws IOException {
        return file.length();
    }

    synchronized byte[] read(long offset, int length, byte[] into) throws IOException {
        try {
            // A list often reads neighbouring records, and a seek is a system call.
            if (offset != position) {
                file.seek(offset);
            }
            position = UNKNOWN; // A read that fails may have moved it.
            for (int at = 0, part; at < length; at += part) {
                part = Math.min(length - at, PIECE_BYTES);
                file.readFully(into, at, part);
            }
            position = offset + length;
            return into;
        } catch (EOFException e) {
            throw damaged("it ends before byte " + (offset + length));
        } catch (IOException e) {
            throw damage.found(new IOException("cannot read " + path + ": " + e.getMessage(), e));
        }
    }

    DamagedException damaged(String what) {
        return damage.found(new DamagedException("table " + path + " is damaged: " + what));
    }

    /** Returns false if the file is closed already. */
    boolean retain() {
        return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    int references() {
        return references.get();
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            try {
                file.close();
            } catch (IOException e) {
                LoggerFactory.getLogger(TableFile.class).warn("cannot close {}", path, e);
            }
        }
    }
}
