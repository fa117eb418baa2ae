package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.iq80.leveldb.impl.DbImpl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One open LevelDB directory, driven by the native or the Java implementation.
 *
 * <p>Whatever a driver throws becomes an {@link IOException} that names the directory. Not closed by its users: see
 * {@link StoreHandle}.
 */
public final class LevelDb implements Closeable {

    /** Fills a batch. */
    @FunctionalInterface
    public interface Fill {
        void into(WriteBatch batch);
    }

    private static final Logger LOG = LoggerFactory.getLogger(LevelDb.class);
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();
    private static final WriteOptions SYNCED = new WriteOptions().sync(true);
    private static final WriteOptions UNSYNCED = new WriteOptions().sync(false);

    private final Path directory;
    private final DB db;
    private final LevelSettings settings;
    private final Manifest manifest;
    private final NativeLog nativeLog;
    private final RewriteBrake brake;
    private final ReadOptions point = new ReadOptions().verifyChecksums(true).fillCache(true);
    private final ReadOptions bulk = new ReadOptions().verifyChecksums(true).fillCache(false);

    private volatile boolean isClosed;

    private LevelDb(Path directory, DB db, LevelSettings settings) throws IOException {
        this.directory = directory;
        this.db = db;
        this.settings = settings;
        this.manifest = Manifest.current(directory);
        this.nativeLog = new NativeLog(directory);
        this.brake = new RewriteBrake(manifest);
    }

    /** Opens a directory without monitoring free space. */
    public static LevelDb open(Path directory, LevelSettings settings) throws IOException {
        return open(directory, settings, () -> false);
    }

    /**
     * Opens a directory, creating the database if the directory is empty or missing.
     *
     * @param low whether space is low, so that the driver must not start background compactions
     */
    static LevelDb open(Path directory, LevelSettings settings, BooleanSupplier low) throws IOException {
        return open(LevelFiles.verify(directory), settings, low);
    }

    /** Opens a directory that has not been touched since it was verified. */
    static LevelDb open(LevelFiles files, LevelSettings settings, BooleanSupplier low) throws IOException {
        Path directory = files.directory();
        DBFactory factory = settings.driver().factory(directory);
        Path claim = claim(directory);
        try {
            files.prepare();
            LevelDb opened = NativeWork.PROCESS.whileResumed(() -> openDriver(factory, directory, settings));
            if (!(opened.db instanceof DbImpl)) {
                NativeWork.PROCESS.opened(opened.db, low);
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            OPEN.remove(claim);
            throw e;
        }
    }

    /** The driver refuses a second open too, but by then {@link LevelFiles#prepare} would have changed files in use. */
    private static Path claim(Path directory) throws IOException {
        Path claim = directory.toAbsolutePath();
        if (!OPEN.add(claim)) {
            throw new IOException("cannot open LevelDB in " + directory + ": it is still open");
        }
        return claim;
    }

    private static LevelDb openDriver(DBFactory factory, Path directory, LevelSettings settings) throws IOException {
        Options options = new Options()
                .createIfMissing(true)
                .paranoidChecks(true)
                .verifyChecksums(true)
                .compressionType(CompressionType.NONE)
                .writeBufferSize(settings.writeBufferBytes())
                .cacheSize(settings.cacheBytes())
                .maxOpenFiles(settings.openFilesMax());
        DB db = null;
        try {
            db = factory.open(directory.toFile(), options);
            return new LevelDb(directory, db, settings);
        } catch (IOException | RuntimeException e) {
            if (db != null) {
                db.close();
            }
            throw failed("open", directory, e);
        }
    }

    static String reason(Throwable e) {
        return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    }

    public Path directory() {
        return directory;
    }

    public byte @Nullable [] get(byte[] key) throws IOException {
        if (db instanceof DbImpl) {
            return getJava(key);
        }
        try {
            return db.get(key, point);
        } catch (RuntimeException e) {
            throw failed("read", e);
        }
    }

    /** Reads by cursor: the Java driver's get opens its table after releasing the lock, racing with compactions. */
    private byte @Nullable [] getJava(byte[] key) throws IOException {
        try (LevelCursor cursor = cursor(key)) {
            return cursor.next() && Arrays.equals(cursor.key(), key) ? cursor.value() : null;
        }
    }

    /** A point-in-time view of the database, starting at {@code from}. */
    public LevelCursor cursor(byte[] from) throws IOException {
        try {
            return new DriverCursor(this, db.iterator(bulk), from);
        } catch (RuntimeException e) {
            throw failed("read", e);
        }
    }

    /** Writes one batch. If {@code synced}, it is on disk on return, unless the settings disable syncing. */
    public void write(boolean synced, Fill fill) throws IOException {
        try (WriteBatch batch = db.createWriteBatch()) {
            fill.into(batch);
            WriteOptions options = synced && settings.sync() ? SYNCED : UNSYNCED;
            if (db instanceof DbImpl) {
                db.write(batch, options);
            } else {
                brake.awaitTurn();
                NativeWork.PROCESS.whileResumed(() -> db.write(batch, options));
            }
        } catch (RuntimeException e) {
            throw failed("write", e);
        }
    }

    /** Rewrites the tables of a key range without deleted records. Slow: never call it on a writing thread. */
    public void compact(byte[] from, byte[] to, Rewrite.Room room) throws IOException {
        Rewrite rewrite = new Rewrite(manifest, from, to, room);
        try {
            if (db instanceof DbImpl java) {
                rewrite.byTables(java);
            } else {
                rewrite.inSlices(db, brake);
            }
        } catch (RuntimeException e) {
            throw failed("compact", e);
        }
        requireHealthy();
    }

    /** Bytes that the driver may write in the background before it frees any: two memtables and one compaction. */
    long workBytes() {
        try {
            manifest.follow();
        } catch (IOException e) {
            LOG.debug("the manifest in {} is read next time", directory, e);
        }
        return 2L * settings.writeBufferBytes() + manifest.compactionBytes();
    }

    /** Throws if a background write has failed. Neither driver reports that to a write that is already blocked. */
    public void requireHealthy() throws IOException {
        String failure = null;
        try {
            if (db instanceof DbImpl java) {
                java.checkBackgroundException();
            } else {
                failure = nativeLog.failure();
            }
            manifest.follow();
        } catch (DbImpl.BackgroundProcessingException e) {
            failure = reason(e);
            db.close(); // it would retry in a tight loop, leaving a table behind each time

        } catch (IOException e) {
            LOG.debug("the files in {} are read next time", directory, e);
        }
        if (failure != null && !isClosed) {
            throw new IOException("LevelDB in " + directory + " failed in the background: " + failure);
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Bytes of replaced tables that are still on disk because a cursor pins them, or did at the last cleanup. */
    public long pinnedBytes() throws IOException {
        return tableBytes() - manifest.follow().bytes();
    }

    /** Bytes of the tables, without logs. */
    public long tableBytes() throws IOException {
        return Directories.bytes(directory, name -> name.endsWith(".sst") || name.endsWith(".ldb"));
    }

    /** Bytes of all files of the directory. */
    public long fileBytes() throws IOException {
        return Directories.bytes(directory);
    }

    IOException failed(String what, RuntimeException e) {
        return failed(what, directory, e);
    }

    /**
     * Only a reported corruption counts as damage. Too many open files, for example, are no reason to replace a member.
     */
    private static IOException failed(String what, Path directory, Exception e) {
        String text = "cannot " + what + " LevelDB in " + directory + ": " + reason(e);
        return reason(e).contains("Corruption: ") ? new LevelDamagedException(text, e) : new IOException(text, e);
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        try {
            NativeWork.PROCESS.whileResumed(() -> {
                NativeWork.PROCESS.closing(db);
                db.close();
                return this;
            });
        } catch (RuntimeException e) {
            throw failed("close", e);
        } finally {
            OPEN.remove(directory.toAbsolutePath());
        }
    }

    /** Sorts after every key that akkad stores. */
    public static byte[] endKey() {
        return new byte[] {(byte) 0xff};
    }
}
