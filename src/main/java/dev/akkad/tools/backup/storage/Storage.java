package dev.akkad.tools.backup.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Objects that are written once and appear whole or not at all. A name has at most one slash. Thread-safe.
 *
 * <p>A missing object is a {@link java.nio.file.NoSuchFileException}. A wrong target or refused credentials are a
 * {@link java.nio.file.FileSystemException}. A transfer that breaks off is never an {@link java.io.EOFException} or an
 * early end of the stream, which would read as a damaged object. {@code toString} names the target.
 */
public interface Storage extends Closeable {
    /** Writes an object's bytes, and leaves the stream open. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Whether the objects go to an object store, which others operate or can reach. */
    default boolean isBucket() {
        return false;
    }

    /** The names of all objects, with their lengths. */
    Map<String, Long> list() throws IOException;

    InputStream open(String name) throws IOException;

    /** The first bytes of an object; fewer if it is shorter. */
    byte[] head(String name, int bytes) throws IOException;

    /** Creates an object durably; returns false, and changes nothing, if it exists. */
    boolean create(String name, Content content) throws IOException;

    /** A permission, by the storage's name for it. @param isForDeleting whether only retention needs it */
    record Right(String name, boolean isForDeleting) {}

    /**
     * Tries what a backup will do, without changing any of its objects.
     *
     * @param probe the name of an empty object that it may create
     * @param deletes whether to try what retention needs too
     */
    default List<Right> missingRights(String probe, boolean deletes) {
        return List.of();
    }

    /** Deletes an object, if it exists. */
    void delete(String name) throws IOException;

    /**
     * Frees the space of unfinished uploads that have made no progress since then.
     *
     * @param isOurs by name; other programs may share a bucket
     */
    void abortUploads(Instant idleSince, Predicate<String> isOurs) throws IOException;
}
