package dev.akkad.machine.mvcc;

import org.jspecify.annotations.Nullable;

/** Keeps the {@link IndexCache} as a sequence of blocks. Every failure is an {@link IndexCacheException}. */
public interface IndexCacheStorage {
    /** Null if there is no cache. */
    @Nullable
    Reader open();

    /** The earlier cache stays until this one is committed. */
    Writer create();

    void delete();

    interface Reader extends AutoCloseable {
        /** Exactly what was written at this position; damage is a failure. */
        byte[] next();

        @Override
        void close();
    }

    interface Writer extends AutoCloseable {
        void add(byte[] block);

        void commit();

        /** Discards what is not committed. */
        @Override
        void close();
    }
}
