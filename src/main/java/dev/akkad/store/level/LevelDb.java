package dev.akkad.store.level;

import static dev.akkad.store.level.Tenancy.own;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.iq80.leveldb.impl.DbImpl;
import org.jspecify.annotations.Nullable;

/**
 * A new LevelDB that is only written, and closed long before its write buffer is full: the driver appends to one log,
 * and does nothing in the background. Whatever it throws becomes an {@link IOException} that names the directory.
 */
public final class LevelDb implements Closeable {
    /** The most that the native driver accepts. Memory is taken only as it is filled. */
    private static final int WRITE_BUFFER_BYTES = 1 << 30;

    private final Path directory;
    private final DB db;
    private final WriteOptions writeOptions;
    private final @Nullable LogPages pages;

    private LevelDb(Path directory, DB db, boolean sync) throws IOException {
        this.directory = directory;
        this.db = db;
        this.writeOptions = new WriteOptions().sync(sync);
        Path log = Directories.named(directory, ".*\\.log").get(0);
        this.pages = sync && !(db instanceof DbImpl) ? new LogPages(log) : null;
    }

    /**
     * Creates the directory and the database. On return, the names of both are durable.
     *
     * <p>The driver creates and deletes its files by path, with syncs in between, and asks no {@link Tenancy}. So it
     * works under a temporary name, at which no other data directory holds anything of value.
     */
    public static LevelDb create(Path directory, LevelSettings settings) throws IOException {
        if (Files.exists(directory)) {
            throw new FileAlreadyExistsException(directory.toString());
        }
        Path fresh = directory.resolveSibling(directory.getFileName() + ".tmp");
        Directories.delete(fresh);
        DB db = null;
        try {
            db = open(fresh, settings);
            if (!rename(fresh, directory)) {
                db.close();
                db = null;
                Directories.delete(fresh);
                db = open(directory, settings);
            }
            Directories.sync(directory);
            Directories.sync(directory.resolve(".."));
            return new LevelDb(directory, db, settings.sync());
        } catch (IOException | RuntimeException e) {
            if (db != null) {
                db.close();
            }
            throw failed("create", directory, e);
        }
    }

    private static DB open(Path directory, LevelSettings settings) throws IOException {
        DBFactory factory = settings.driver().factory(directory);
        Options options = new Options()
                .createIfMissing(true)
                .paranoidChecks(true)
                .compressionType(CompressionType.NONE)
                .writeBufferSize(WRITE_BUFFER_BYTES);
        return factory.open(Files.createDirectory(own(directory)).toFile(), options);
    }

    /** Returns false where a directory with open files cannot be renamed, as on Windows and its shares. */
    private static boolean rename(Path from, Path to) throws IOException {
        try {
            Files.move(own(from), to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    /** Writes one batch of about so many bytes. It is on disk on return, unless the settings disable syncing. */
    public void write(long bytes, Consumer<WriteBatch> fill) throws IOException {
        try (WriteBatch batch = db.createWriteBatch()) {
            fill.accept(batch);
            db.write(batch, writeOptions);
        } catch (RuntimeException e) {
            throw failed("write", directory, e);
        }
        if (pages != null) {
            pages.afterWrite(bytes);
        }
    }

    private static IOException failed(String what, Path directory, Exception e) {
        String reason = e.getMessage() == null ? e.toString() : e.getMessage();
        return new IOException("cannot " + what + " LevelDB in " + directory + ": " + reason, e);
    }

    /** Must not run during a write: the native driver would crash. */
    @Override
    public void close() throws IOException {
        try (pages) {
            db.close();
        } catch (RuntimeException e) {
            throw failed("close", directory, e);
        }
    }
}
