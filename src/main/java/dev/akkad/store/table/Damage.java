package dev.akkad.store.table;

import static dev.akkad.store.level.Tenancy.own;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first read of a table that failed, whoever made it. It ends the member and leaves a marker file, which makes the
 * next start verify all values first. Otherwise a member that is restarted automatically would join, serve, and exit
 * again and again.
 */
final class Damage {
    private static final Logger LOG = LoggerFactory.getLogger(Damage.class);

    private final Path marker;
    private final AtomicReference<@Nullable IOException> first = new AtomicReference<>();
    /** Null in a tool, which must write nothing. */
    private volatile @Nullable Consumer<IOException> member;

    Damage(Path directory) {
        this.marker = directory.resolve("damaged");
    }

    void reportTo(Consumer<IOException> listener) {
        member = listener;
    }

    /** Returns its argument, to be thrown. */
    <E extends IOException> E found(E failure) {
        Consumer<IOException> listener = member;
        if (listener != null && first.compareAndSet(null, failure)) {
            try {
                Files.write(own(marker), new byte[0]);
            } catch (IOException e) {
                LOG.warn("cannot write {}: {}", marker, e.toString());
            }
            listener.accept(failure);
        }
        return failure;
    }

    /** Throws what this process has found. After a marker, verifies all values, and deletes it if they are intact. */
    void requireNone(TableUpkeep upkeep) throws IOException {
        IOException failure = first.get();
        if (failure != null) {
            throw failure;
        }
        if (Files.exists(marker)) {
            LOG.info("verifying all stored values before serving, because {} exists", marker);
            upkeep.scrub(Long.MAX_VALUE);
            Files.delete(own(marker));
        }
    }
}
