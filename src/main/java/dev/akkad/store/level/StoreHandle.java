package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reference-counted LevelDB, with a fence against stale writers.
 *
 * <p>leveldbjni does not guard against a close during a read: it kills the JVM, and with it every member in that JVM.
 * So there are two kinds of references. Holders (the owner, and the stores and journals on the database) {@link #join}
 * and {@link #leave}; a single read or cursor calls {@link #retain} and {@link #release}. After the last holder has
 * left no new read begins, and the last running read closes the database.
 */
public final class StoreHandle implements Closeable {
    /** Reads something from the database. */
    @FunctionalInterface
    public interface Read<T> {
        T from(LevelDb db) throws IOException;
    }

    private static final long HOLDER = 1L << 32;
    private static final Logger LOG = LoggerFactory.getLogger(StoreHandle.class);

    private final LevelDb db;
    private final Runnable whenClosed;
    /** Holders in the upper 32 bits, reads in the lower; 0 = closed. The owner is the first holder. */
    private final AtomicLong references = new AtomicLong(HOLDER);

    private boolean isOwnerGone;
    private volatile boolean failed;
    private volatile Object writer = this;
    /** The last writer that removed anything. */
    private volatile @Nullable Object remover;

    /** @param whenClosed runs once, on the thread that releases the last reference, after the database has closed */
    public StoreHandle(LevelDb db, Runnable whenClosed) {
        this.db = db;
        this.whenClosed = whenClosed;
    }

    public static StoreHandle open(Path directory, LevelSettings settings) throws IOException {
        return new StoreHandle(LevelDb.open(directory, settings), () -> {});
    }

    public Path directory() {
        return db.directory();
    }

    /** Makes the caller a holder, until it calls {@link #leave}; refused once the owner has closed. */
    public synchronized void join() throws IOException {
        if (isOwnerGone) {
            throw closed();
        }
        references.addAndGet(HOLDER);
    }

    public void leave() {
        drop(HOLDER);
    }

    /** Begins a read, to be ended with {@link #release}; refused once the last holder has left. */
    public LevelDb retain() throws IOException {
        while (true) {
            long seen = references.get();
            if (seen < HOLDER) {
                throw closed();
            }
            if (references.compareAndSet(seen, seen + 1)) {
                return db;
            }
        }
    }

    public void release() {
        drop(1);
    }

    private IOException closed() {
        return new IOException("LevelDB in " + db.directory() + " is closed");
    }

    private void drop(long reference) {
        if (references.addAndGet(-reference) > 0) {
            return;
        }
        try {
            db.close();
        } catch (IOException e) {
            LOG.warn("LevelDB did not close cleanly", e);
        } finally {
            whenClosed.run();
        }
    }

    public <T> T read(Read<T> read) throws IOException {
        LevelDb open = retain();
        try {
            return read.from(open);
        } finally {
            release();
        }
    }

    public byte @Nullable [] get(byte[] key) throws IOException {
        LevelDb open = retain();
        try {
            return open.get(key);
        } finally {
            release();
        }
    }

    /** Makes {@code newWriter} the only writer; writes by the previous one fail from now on. */
    public synchronized void takeOver(Object newWriter) {
        writer = newWriter;
    }

    /** To be called before {@code by} removes something. */
    public void removes(Object by) {
        remover = by;
    }

    /** Call after a read by {@code by}. Throws if a later writer has removed records, so the read may be incomplete. */
    public void requireWhole(Object by) throws IOException {
        Object last = remover;
        if (writer != by && last != null && last != by) {
            throw replaced();
        }
    }

    private IOException replaced() {
        return new IOException("LevelDB in " + db.directory() + " has a new writer");
    }

    /** Writes as {@code by}; throws if another writer has taken over. */
    public void write(Object by, boolean synced, LevelDb.Fill fill) throws IOException {
        LevelDb open = retain();
        try {
            writeRetained(open, by, synced, fill);
        } finally {
            release();
        }
    }

    private synchronized void writeRetained(LevelDb open, Object by, boolean synced, LevelDb.Fill fill)
            throws IOException {
        if (writer != by) {
            throw replaced();
        }
        if (failed) {
            throw new IOException("LevelDB in " + db.directory() + " failed before and must be opened again");
        }
        boolean written = false;
        try {
            open.write(synced, fill);
            written = true;
        } finally {
            // How much of a failed write reached the disk is unknown until the database is reopened.
            failed = !written;
        }
    }

    /** Whether a write failed, so that the database must be opened again before the next. */
    public boolean hasFailed() {
        return failed;
    }

    public boolean isClosed() {
        return references.get() == 0;
    }

    /** Releases the owner's reference; other holders may continue until they leave. */
    @Override
    public void close() {
        synchronized (this) {
            if (isOwnerGone) {
                return;
            }
            isOwnerGone = true;
        }
        leave();
    }
}
