package dev.akkad.store.level;

import static dev.akkad.base.Checks.require;
import static dev.akkad.store.level.Tenancy.own;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks free space before every write, because leveldbjni must never hit a full disk: it writes its log through a
 * mapping, and the JVM would be killed.
 *
 * <p>As space shrinks, {@link #low} turns true first: the member raises NOSPACE, but deletes and Raft's own records
 * still pass. Next, {@link #check} refuses every write. Rewrites, which free space, are refused last
 * ({@link #checkRewrite}), so a volume that akkad itself filled can be emptied again.
 *
 * <p>Free space is read again for every write: the disk may be shared, and the call costs microseconds where a synced
 * write costs hundreds.
 */
public final class SpaceGuard {
    /**
     * @param lowBytes usable space below which the member refuses puts
     * @param stopBytes space that every write must leave free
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

        public Marks times(double factor) {
            return new Marks((long) (lowBytes * factor), (long) (stopBytes * factor), (int) (reserveBytes * factor));
        }

        /** What deletes may write of this much free space. The rest is for the compaction that follows. */
        public long roomBytes(long freeBytes) {
            return Math.max(0, freeBytes - stopBytes * 9 / 8);
        }

        /** The part of that room that a large delete leaves, so that a table can be copied afterwards. */
        public long headroomBytes() {
            return stopBytes * 3 / 8;
        }
    }

    public enum Writer {
        JOURNAL,
        STORE
    }

    private static final Logger LOG = LoggerFactory.getLogger(SpaceGuard.class);
    /** The journal, the store and a snapshot's receiver may each pass the check before any of them has written. */
    private static final int WRITERS = 3;

    private final LongSupplier usableBytes;
    private final Marks marks;
    private final Path reserve;
    private volatile long lastBytes;
    private volatile LongSupplier owedBytes = () -> 0;
    /** Extra space needed by the largest refused write; reset once it is available. */
    private volatile long wantedBytes;

    /**
     * Those whose last write the file system refused. It knows of inodes and quotas, which the free bytes do not show.
     */
    private final Set<Writer> refused = EnumSet.noneOf(Writer.class);

    private volatile boolean low;
    private volatile boolean isAmple;
    private volatile boolean isRefused;

    public SpaceGuard(LongSupplier usableBytes, Marks marks, Path reserve) {
        this.usableBytes = usableBytes;
        this.marks = marks;
        this.reserve = reserve;
        read();
    }

    /** For a tool that may use all the space of {@code directory}, and keeps no reserve. */
    public static SpaceGuard without(Path directory) {
        return new SpaceGuard(() -> Long.MAX_VALUE / 2, new Marks(0, 0, 0), directory.resolve("reserve"));
    }

    /** @param owed bytes accepted from clients but not yet written; a delete would have to wait behind them */
    public synchronized void keepRoomFor(LongSupplier owed) {
        owedBytes = owed;
    }

    /** Throws if there is too little space for a new member; otherwise creates the reserve file. */
    public synchronized void start() throws IOException {
        read();
        requireUsable(marks.lowBytes);
        createReserve();
    }

    /** Like {@link #start}, for a member with data. It may start while space is low, so that data can be deleted. */
    public synchronized void restart() throws IOException {
        read();
        // With no more than the deleted reserve, it could write nothing and would never be ready.
        requireUsable(marks.reserveBytes + marks.stopBytes / 4);
        createReserve();
    }

    /** Throws when there is no room to copy {@code bytes} of live records, which frees the files that hold them. */
    public synchronized void checkRewrite(long bytes) throws IOException {
        read();
        requireUsable(bytes + marks.stopBytes / 4);
    }

    /** Like {@link #check}, for a write that the member waits for: space counts as low until it would pass. */
    public synchronized void checkAwaited(long bytes) throws IOException {
        await(bytes * WRITERS);
    }

    /** The same for the store. It survives a full disk, so it only has to leave the journal its margin. */
    public synchronized void checkCommit(long bytes) throws IOException {
        await(bytes);
    }

    /** Space counts as low from a failure that the file system reports until that writer succeeds. */
    public synchronized IOException failed(Writer writer, IOException failure) {
        IOException known = NoSpaceException.ifFull(failure);
        if (known instanceof NoSpaceException shortage && shortage.isOfDisk() && refused.add(writer)) {
            isRefused = true;
            read();
        }
        return known;
    }

    public synchronized void succeeded(Writer writer) {
        refused.remove(writer);
        isRefused = !refused.isEmpty();
    }

    public Marks marks() {
        return marks;
    }

    /** See {@link Marks#roomBytes}. */
    public long roomBytes() {
        return isRefused ? 0 : marks.roomBytes(lastBytes - owedBytes.getAsLong());
    }

    /** Whether writes wait for space. */
    public boolean isFull() {
        return isRefused || wantedBytes > 0 || lastBytes < marks.stopBytes;
    }

    private void await(long bytes) throws IOException {
        try {
            read();
            requireUsable(marks.stopBytes + bytes);
        } catch (NoSpaceException e) {
            wantedBytes = Math.max(wantedBytes, bytes);
            read();
            throw e;
        }
    }

    /**
     * Throws when writing {@code bytes} could bring the disk near its end.
     *
     * @throws NoSpaceException then; any other exception means that the directory was removed
     */
    public synchronized void check(long bytes) throws IOException {
        read();
        requireUsable(marks.stopBytes + bytes * WRITERS);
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
     * Like {@link #check}, for an optional file. It must leave as much free as it occupies, plus twice the low mark:
     * journal and store keep growing meanwhile, and low space blocks the writes of all clients.
     *
     * @param heldBytes current size of the file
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

    /** Whether twice the low mark was usable at the last reading. */
    public boolean isAmple() {
        return isAmple;
    }

    /** Reads the usable space again and returns whether it is low. Recreates the reserve file if there is room. */
    public synchronized boolean refresh() throws IOException {
        read();
        createReserve();
        return low;
    }

    private void read() {
        lastBytes = usableBytes.getAsLong();
        if (isGone()) {
            return; // not a lack of space: the next write reports the real cause
        }
        if (lastBytes >= marks.stopBytes + wantedBytes) {
            wantedBytes = 0;
        }
        boolean nowLow = low ? !isRoomy() : lastBytes < lowBytes() || !refused.isEmpty();
        if (nowLow && !low) {
            LOG.warn("disk space is low: {} bytes usable (mark: {})", lastBytes, lowBytes());
            deleteReserve();
        }
        low = nowLow;
        isAmple = refused.isEmpty() && lastBytes >= 2 * lowBytes();
    }

    /** A missing directory also reports zero usable space. */
    private boolean isGone() {
        Path directory = reserve.getParent();
        return lastBytes == 0 && directory != null && !Files.isDirectory(directory);
    }

    /** Requires a margin above the mark, so that deleting the reserve file does not count as recovered space. */
    private boolean isRoomy() {
        return refused.isEmpty() && lastBytes >= lowBytes() + 2L * marks.reserveBytes;
    }

    private long lowBytes() {
        return Math.max(
                marks.lowBytes, marks.stopBytes + Math.max(marks.stopBytes + owedBytes.getAsLong(), wantedBytes));
    }

    private void deleteReserve() {
        try {
            Files.deleteIfExists(own(reserve));
        } catch (IOException e) {
            LOG.warn("cannot delete the reserve file {}", reserve, e);
        }
    }

    private void createReserve() throws IOException {
        if (marks.reserveBytes == 0 || !isRoomy() || Files.exists(reserve)) {
            return;
        }
        byte[] zeros = new byte[64 * 1024];
        try (OutputStream out = Files.newOutputStream(own(reserve))) {
            for (int written = 0; written < marks.reserveBytes; written += zeros.length) {
                out.write(zeros, 0, Math.min(zeros.length, marks.reserveBytes - written));
            }
        }
    }
}
