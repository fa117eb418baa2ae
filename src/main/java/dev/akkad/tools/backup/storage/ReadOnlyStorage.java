package dev.akkad.tools.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/** A view of a storage that refuses every change, whatever its credentials allow. Closing it closes the storage. */
public final class ReadOnlyStorage implements Storage {
    private final Storage storage;

    public ReadOnlyStorage(Storage storage) {
        this.storage = storage;
    }

    @Override
    public boolean isBucket() {
        return storage.isBucket();
    }

    @Override
    public Map<String, Long> list() throws IOException {
        return storage.list();
    }

    @Override
    public InputStream open(String name) throws IOException {
        return storage.open(name);
    }

    @Override
    public byte[] head(String name, int bytes) throws IOException {
        return storage.head(name, bytes);
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        throw refusal("create " + name);
    }

    @Override
    public void delete(String name) throws IOException {
        throw refusal("delete " + name);
    }

    @Override
    public void abortUploads(Instant idleSince, Predicate<String> isOurs) throws IOException {
        throw refusal("abort uploads");
    }

    private IOException refusal(String change) {
        return new IOException("cannot " + change + ": this command only reads " + storage);
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }

    @Override
    public String toString() {
        return storage.toString();
    }
}
