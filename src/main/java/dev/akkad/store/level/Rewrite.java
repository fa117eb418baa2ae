package dev.akkad.store.level;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.util.Slices;

/** Rewrites the tables of a range of keys in steps, each of which frees its space before the next begins. */
final class Rewrite {
    /** Checked before each step; throws if there is too little space. */
    @FunctionalInterface
    public interface Room {
        /** Returns the bytes that the step may fill without bringing the disk near its end. */
        long require() throws IOException;
    }

    private static final long SLICE_BYTES_MIN = 16L << 20;
    /** Within a slice nothing can stop the driver, even if another program fills the disk. */
    private static final long SLICE_BYTES_MAX = 256L << 20;
    /** A memtable is flushed to level 2 at most, with all its garbage; only a compaction drops that. */
    private static final int FIRST_COMPACTED_LEVEL = 3;
    /** The Java driver drops a request that arrives during one of its own compactions. */
    private static final int ATTEMPTS_MAX = 8;

    private final Manifest manifest;
    private final byte[] from;
    private final byte[] to;
    private final Room room;

    Rewrite(Manifest manifest, byte[] from, byte[] to, Room room) {
        this.manifest = manifest;
        this.from = from;
        this.to = to;
        this.room = room;
    }

    /**
     * For the native driver, which compacts a key range through all levels, one table at a time.
     *
     * <p>Slices are as large as the room allows. Each copies all of level 1, whatever its keys: see {@link
     * RewriteBrake}.
     */
    void inSlices(DB db, RewriteBrake brake) throws IOException {
        byte[] begin = from;
        long sliceBytes = nextSliceBytes();
        long bytes = 0;
        for (Manifest.Table table : tables()) {
            bytes += table.bytes();
            if (bytes >= sliceBytes && Arrays.compareUnsigned(table.largest(), to) < 0) {
                slice(db, brake, begin, table.largest());
                begin = table.largest();
                bytes = 0;
                sliceBytes = nextSliceBytes();
            }
        }
        slice(db, brake, begin, to);
    }

    private long nextSliceBytes() throws IOException {
        return Math.max(SLICE_BYTES_MIN, Math.min(room.require(), SLICE_BYTES_MAX));
    }

    private static void slice(DB db, RewriteBrake brake, byte[] begin, byte[] end) throws IOException {
        brake.rewriteBegins();
        try {
            NativeWork.PROCESS.whileResumed(() -> {
                db.compactRange(begin, end);
                return db;
            });
        } finally {
            brake.rewriteEnds();
        }
    }

    /** For the Java driver, which rewrites the whole requested range at once and moves it down one level. */
    void byTables(DbImpl db) throws IOException {
        room.require();
        db.flushMemTable();
        int deepest = tables().stream().mapToInt(Manifest.Table::level).reduce(FIRST_COMPACTED_LEVEL, Math::max);
        for (int level = 0; level < deepest; level++) {
            for (Manifest.Table table : tables()) {
                if (table.level() == level) {
                    moveDown(db, table);
                }
            }
        }
    }

    private void moveDown(DbImpl db, Manifest.Table table) throws IOException {
        // Tables of level 0 overlap each other: none may move below an older one.
        byte[] begin = table.level() == 0 ? new byte[0] : table.smallest();
        byte[] end = table.level() == 0 ? LevelDb.endKey() : table.largest();
        for (int attempt = 0; attempt < ATTEMPTS_MAX && manifest.follow().holds(table); attempt++) {
            room.require();
            db.checkBackgroundException();
            db.compactRange(table.level(), Slices.wrappedBuffer(begin), Slices.wrappedBuffer(end));
        }
    }

    private List<Manifest.Table> tables() throws IOException {
        return manifest.follow().tables().stream()
                .filter(table -> table.overlaps(from, to))
                .sorted(Comparator.comparing(Manifest.Table::largest, Arrays::compareUnsigned))
                .toList();
    }
}
