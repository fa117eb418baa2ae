package dev.akkad.store.level;

import static dev.akkad.base.Checks.require;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands in front of every write, because LevelDB must never meet a full disk: the native driver kills the JVM, the
 * Java one never returns.
 *
 * <p>Room is always kept for what the drivers may write by themselves ({@link LevelDb#workBytes}). As the rest
 * shrinks, first {@link #low} says so: the member raises NOSPACE, while deletes and Raft's own records still pass. Then
 * {@link #check} refuses every write. What gives space back is refused last ({@link #checkRewrite}), so a volume that
 * akkad filled itself can be emptied again.
 *
 * <p>The usable space is asked for before every write: the disk may be shared, and the question costs microseconds
 * where a synced write costs hundreds of them.
 */
public final class SpaceGuard {
    /**
     * @param lowBytes usable space below which the member takes no more puts, however little the drivers need
     * @param stopBytes what every write leaves free beside what the drivers need
     * @param reserveBytes size of the reserve file, 0 = none
     */
    public record Marks(long lowBytes, long stopBytes, int reserveBytes) {
        private static final int MIB = 1024 * 1024;

        public static final Marks DEFAULT = new Marks(160L * MIB, 32L * MIB, 8 * MIB);

        public Marks {
            require(stopBytes >= 0, "stopBytes: %d (expected: not negative)", stopBytes);
            require(lowBytes >= stopBytes, "lowBytes: %d (expected: at least stopBytes, %d)", lowBytes, stopBytes);
            require(reserveBytes >= 0, "reserveBytes: %d (expected: not negative)", reserveBytes);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SpaceGuard.class);
    /** A byte is written to the log, then to a table; compactions come on top. */
    private static final int AMPLIFICATION = 3;

    /** With so many times the low mark free, the tables are not looked at. */
    private static final int PLENTY = 16;

    private final Set<LevelDb> databases = ConcurrentHashMap.newKeySet();
    private final LongSupplier usableBytes;
    private final Marks marks;
    private final Path reserve;
    private long lastBytes;
    private long workBytes;
    private LongSupplier owedBytes = () -> 0;
    /** What the largest refused write needs on top, until there is that much. */
    private long wantedBytes;

    private volatile boolean low;
    private volatile boolean isExhausted;

    public SpaceGuard(LongSupplier usableBytes, Marks marks, Path reserve) {
        this.usableBytes = usableBytes;
        this.marks = marks;
        this.reserve = reserve;
        read();
    }

    /** Opens a database on this disk, and keeps room for it from now on. */
    public LevelDb open(LevelFiles files, LevelSettings settings) throws IOException {
        LevelDb db = LevelDb.open(files, settings, () -> isExhausted);
        databases.add(db);
        return db;
    }

    /** @param owed what the member has taken from clients and not written yet: deletes would have to wait behind it */
    public synchronized void keepRoomFor(LongSupplier owed) {
        owedBytes = owed;
    }

    /** Those opened here that are open still. */
    public Set<LevelDb> databases() {
        databases.removeIf(LevelDb::isClosed);
        return databases;
    }

    /** Refuses, with a clear line, when there is too little space for a new member; else sets the reserve aside. */
    public synchronized void start() throws IOException {
        read();
        requireUsable(marks.lowBytes);
        restore();
    }

    /** The same for a member that has data. It starts while space is low too, so that some can be deleted. */
    public synchronized void restart(long openingBytes) throws IOException {
        read();
        requireUsable(openingBytes + marks.stopBytes / 4);
        restore();
    }

    /** Throws when there is no room even for one step of a compaction. */
    public synchronized void checkRewrite() throws IOException {
        read();
        requireUsable(workBytes + marks.stopBytes / 4);
    }

    /** Like {@link #check}, for a write that the member waits for: space counts as low until it would pass. */
    public synchronized void checkAwaited(long bytes) throws IOException {
        try {
            check(bytes);
        } catch (NoSpaceException e) {
            wantedBytes = Math.max(wantedBytes, bytes * AMPLIFICATION);
            read();
            throw e;
        }
    }

    /**
     * Throws when writing {@code bytes} could bring the disk near its end.
     *
     * @throws NoSpaceException then; any other exception: the directory itself was taken away
     */
    public synchronized void check(long bytes) throws IOException {
        read();
        requireUsable(workBytes + marks.stopBytes + bytes * AMPLIFICATION);
    }

    private void requireUsable(long bytes) throws IOException {
        if (isGone()) {
            throw new IOException("the data directory " + reserve.getParent() + " is gone");
        }
        if (lastBytes < bytes) {
            throw new NoSpaceException("no space left for " + reserve.getParent() + ": " + lastBytes
                    + " bytes usable (needed: " + bytes + ")");
        }
    }

    /**
     * The same for a file that the member can do without. It leaves free as much as it takes, and twice the mark for
     * low space: the databases go on growing beside it, and all clients are refused their writes when space is low.
     *
     * @param heldBytes what the file takes already
     */
    public synchronized void checkSpare(long heldBytes, long bytes) throws IOException {
        check(bytes);
        long needed = heldBytes + 2 * bytes + 2 * marks.lowBytes;
        if (lastBytes < needed) {
            throw new NoSpaceException("no space to spare in " + reserve.getParent() + ": " + lastBytes
                    + " bytes usable (needed: " + needed + ")");
        }
    }

    /** Whether space was low at the last reading. */
    public boolean low() {
        return low;
    }

    /**
     * Reads the usable space now, for a member that waits for it; sets the reserve aside again when there is room, and
     * while there is little keeps the driver from work of its own.
     */
    public boolean refresh() throws IOException {
        synchronized (this) {
            read();
            restore();
        }
        // Without the lock: it may wait for a table, and writes must not.
        NativeWork.PROCESS.look();
        return low;
    }

    private void read() {
        lastBytes = usableBytes.getAsLong();
        if (isGone()) {
            return; // no lack of space: the next write says what it is
        }
        // The native driver does one piece of work at a time; the Java driver survives a lack of space.
        workBytes = lastBytes > PLENTY * marks.lowBytes
                ? 0
                : databases().stream().mapToLong(LevelDb::workBytes).max().orElse(0);
        isExhausted = lastBytes < workBytes + marks.stopBytes;
        if (lastBytes >= workBytes + marks.stopBytes + wantedBytes) {
            wantedBytes = 0;
        }
        boolean nowLow = low ? !isRoomy() : lastBytes < lowBytes();
        if (nowLow && !low) {
            LOG.warn("disk space is low: {} bytes usable (mark: {})", lastBytes, lowBytes());
            giveUpReserve();
        }
        low = nowLow;
    }

    /** A directory that is not there has no usable space either. */
    private boolean isGone() {
        Path directory = reserve.getParent();
        return lastBytes == 0 && directory != null && !Files.isDirectory(directory);
    }

    /** Well above the mark: the reserve that was given up just now must not count as space that came back. */
    private boolean isRoomy() {
        return lastBytes >= lowBytes() + 2L * marks.reserveBytes;
    }

    private long lowBytes() {
        return Math.max(
                marks.lowBytes,
                workBytes + marks.stopBytes + Math.max(marks.stopBytes + owedBytes.getAsLong(), wantedBytes));
    }

    private void giveUpReserve() {
        try {
            Files.deleteIfExists(reserve);
        } catch (IOException e) {
            LOG.warn("cannot give up the reserve {}", reserve, e);
        }
    }

    private void restore() throws IOException {
        if (marks.reserveBytes == 0 || !isRoomy() || Files.exists(reserve)) {
            return;
        }
        byte[] zeros = new byte[64 * 1024];
        try (OutputStream out = Files.newOutputStream(reserve)) {
            for (int written = 0; written < marks.reserveBytes; written += zeros.length) {
                out.write(zeros, 0, Math.min(zeros.length, marks.reserveBytes - written));
            }
        }
    }
}
