package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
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

    /** Creates the directory and the database. On return, the names of both are durable. */
    public static LevelDb create(Path directory, LevelSettings settings) throws IOException {
        Files.createDirectory(directory);
        Options options = new Options()
                .createIfMissing(true)
                .paranoidChecks(true)
                .compressionType(CompressionType.NONE)
                .writeBufferSize(WRITE_BUFFER_BYTES);
        DB db = null;
        try {
            db = settings.driver().factory(directory).open(directory.toFile(), options);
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
