package dev.akkad.store.format1;

import dev.akkad.store.journal.ChainedRecord;
import dev.akkad.store.journal.JournalFiles;
import dev.akkad.store.journal.JournalLog.Record;
import dev.akkad.store.journal.JournalMark;
import dev.akkad.store.level.LevelDriver;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/** Writes a journal and its history as the releases of format 1 did. Records are given from sequence 1 on. */
public final class Format1Journal {
    private Format1Journal() {}

    /**
     * The records are in a table; the deletes are in the log.
     *
     * @param reclaimedTo the records before this one are deleted
     * @param first the records before this one are dropped
     */
    public static void write(Path root, LevelDriver driver, List<Record> records, int reclaimedTo, int first)
            throws IOException {
        List<ChainedRecord> chain = chain(records);
        int checksum = chain.get(chain.size() - 1).checksum();
        ByteBuffer mark = ByteBuffer.allocate(29).put((byte) 1).putLong(first);
        mark.putInt(chain.get(first - 1).before()).putLong(chain.size()).putInt(checksum);
        CRC32C crc = new CRC32C();
        crc.update(mark.array(), 0, mark.position());
        try (DB db = open(root.resolve("journal"), driver)) {
            chain.forEach(record -> db.put(key(record.sequence()), value(record)));
            db.put(new byte[] {0}, mark.putInt((int) crc.getValue()).array());
        }
        try (DB db = open(root.resolve("journal"), driver)) {
            for (int sequence = 1; sequence < reclaimedTo; sequence++) {
                db.delete(key(sequence));
            }
        }
        try (JournalMark file = JournalMark.open(root.resolve("journal.mark"))) {
            file.write(new JournalMark.Content(first, chain.size(), checksum, 0));
        }
    }

    /** Writes the history file of the records {@code from} to {@code to}. */
    public static Path writeHistory(Path root, List<Record> records, int from, int to) throws IOException {
        Path file = Files.createDirectories(root.resolve("history")).resolve(String.format(Locale.ROOT, "%019d", from));
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
            out.writeBytes("AKJH");
            for (ChainedRecord record : chain(records).subList(from - 1, to)) {
                out.writeInt(value(record).length);
                out.writeLong(record.sequence());
                out.write(value(record));
            }
        }
        return file;
    }

    /** Makes the journal segment 0. */
    public static void migrate(Path root) throws IOException {
        Path journal = root.resolve("journal");
        Path aside = Files.move(journal, root.resolve("aside"));
        Files.move(aside, JournalFiles.segment(Files.createDirectory(journal), 0));
    }

    /** A database under the driver alone. */
    public static DB open(Path directory, LevelDriver driver) throws IOException {
        Options options = new Options().compressionType(CompressionType.NONE).writeBufferSize(64 * 1024);
        return driver.factory(directory).open(directory.toFile(), options);
    }

    private static List<ChainedRecord> chain(List<Record> records) {
        List<ChainedRecord> chain = new ArrayList<>();
        for (Record record : records) {
            chain.add(ChainedRecord.of(
                    record, chain.isEmpty() ? 0 : chain.get(chain.size() - 1).checksum()));
        }
        return chain;
    }

    private static byte[] key(long sequence) {
        return ByteBuffer.allocate(9).put((byte) 1).putLong(sequence).array();
    }

    private static byte[] value(ChainedRecord chained) {
        byte[] payload = chained.record().payload().unsafeArray();
        return ByteBuffer.allocate(payload.length + 16)
                .putInt(chained.before())
                .putLong(chained.record().raftIndex())
                .put(payload)
                .putInt(chained.checksum())
                .array();
    }
}
