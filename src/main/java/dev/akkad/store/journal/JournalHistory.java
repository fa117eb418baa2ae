package dev.akkad.store.journal;

import dev.akkad.store.level.Directories;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The records that log compactions dropped from the journal, kept with {@code --keep-log} for
 * {@code akkadutl log dump}. Each file holds a run of records and is named after the first. The member never reads
 * them.
 *
 * <p>A file holds {magic 4}, then each record as {length 4, sequence 8, value as in the journal}, numbers big-endian.
 * It is synced under a temporary name and then renamed, so it is complete or absent. Only then are the records deleted
 * from the journal: after a crash some may be in both places, and the next file may begin within the last one.
 */
public final class JournalHistory {
    /** A file is written once this many bytes have been dropped. */
    public static final long FILE_BYTES = 4L << 20;

    private static final int MAGIC = 0x414b4a48;
    /** The first release wrote the digits of the locale. */
    private static final Pattern FILE = Pattern.compile("\\p{Nd}{19}");

    private static final int LENGTH_MAX = 1 << 30;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path directory;
    private final boolean isKept;
    private final long fileBytes;

    /**
     * @param isKept whether dropped records are to be kept from now on
     * @param fileBytes how much must have been dropped before the next file is written
     */
    public JournalHistory(Path directory, boolean isKept, long fileBytes) {
        this.directory = directory;
        this.isKept = isKept;
        this.fileBytes = fileBytes;
    }

    public boolean isKept() {
        return isKept;
    }

    public long fileBytes() {
        return fileBytes;
    }

    /** Whether a history exists, from this run or an earlier one. */
    public boolean exists() {
        return Files.isDirectory(directory);
    }

    /** Creates an empty history unless one exists. */
    public void begin() throws IOException {
        Directories.createPrivate(directory);
    }

    public void delete() throws IOException {
        Directories.delete(directory);
    }

    /** Begins a file for the records from {@code first} on, replacing any that starts at the same record. */
    public Writer write(long first) throws IOException {
        return new Writer(directory.resolve(String.format(Locale.ROOT, "%019d", first)));
    }

    /** Reads all files in sequence order. Files may overlap, so a record may be read twice. */
    public void replay(HistoryReplay replay) throws IOException {
        if (!exists()) {
            return;
        }
        List<Path> files = Directories.list(directory).stream()
                .filter(file -> FILE.matcher(file.getFileName().toString()).matches())
                .sorted(Comparator.comparing(
                        file -> new BigInteger(file.getFileName().toString())))
                .toList();
        for (Path file : files) {
            read(file, replay);
        }
    }

    private static void read(Path file, HistoryReplay replay) throws IOException {
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            boolean isOurs = in.readInt() == MAGIC;
            while (isOurs) {
                int high = in.read();
                if (high < 0) {
                    return;
                }
                int length = (high << 24) | (in.readUnsignedByte() << 16) | in.readUnsignedShort();
                isOurs = length >= 0 && length <= LENGTH_MAX;
                if (isOurs) {
                    long sequence = in.readLong();
                    byte[] value = in.readNBytes(length);
                    replay.record(sequence, value);
                }
            }
        } catch (EOFException e) {
            // A truncated file is damaged too; thrown below.
        }
        throw new JournalDamagedException("history of the journal: " + file + " is damaged");
    }

    /** A history file being written. */
    public static final class Writer implements Closeable {
        private final Path file;
        private final Path part;
        private final DataOutputStream out;

        private Writer(Path file) throws IOException {
            this.file = file;
            this.part = file.resolveSibling(file.getFileName() + ".part");
            this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(part), BUFFER_BYTES));
            out.writeInt(MAGIC);
        }

        public void add(long sequence, byte[] value) throws IOException {
            out.writeInt(value.length);
            out.writeLong(sequence);
            out.write(value);
        }

        /** Syncs the file and gives it its final name. */
        public void publish() throws IOException {
            out.close();
            Directories.sync(part);
            Directories.rename(part, file);
        }

        @Override
        public void close() throws IOException {
            out.close();
            Files.deleteIfExists(part);
        }
    }
}
