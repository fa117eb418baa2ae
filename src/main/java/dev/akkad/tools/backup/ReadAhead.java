package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads objects in order, several at once, because each request to object storage takes tens of milliseconds. */
final class ReadAhead<T> implements AutoCloseable {
    /** For an object of 16 MiB, its parsed events, and the rest of a replay. */
    private static final long HEAP_PER_OBJECT = 64 << 20;

    @FunctionalInterface
    private interface Reader<T> {
        T read(Name name) throws IOException;
    }

    private final Iterator<Name> names;
    private final Reader<T> reader;
    private final int width;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Deque<Future<T>> running = new ArrayDeque<>();

    private ReadAhead(Collection<Name> names, Reader<T> reader, int width) {
        this.names = names.iterator();
        this.reader = reader;
        this.width = width;
    }

    static ReadAhead<Header> headers(Repository repository, Collection<Name> names) {
        return new ReadAhead<>(names, repository::header, 32);
    }

    static ReadAhead<List<Change>> changes(Repository repository, Collection<Name> names, boolean checksSha256) {
        int width = (int) Math.max(1, Math.min(4, Runtime.getRuntime().maxMemory() / HEAP_PER_OBJECT));
        return new ReadAhead<>(names, name -> repository.changes(name, checksSha256), width);
    }

    /** Call once for each name; a failure concerns only that name. */
    T next() throws IOException {
        while (running.size() < width && names.hasNext()) {
            Name name = names.next();
            running.add(threads.submit(() -> reader.read(name)));
        }
        return AsyncOutput.await(running.remove());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
