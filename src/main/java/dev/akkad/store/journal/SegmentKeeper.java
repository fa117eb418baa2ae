package dev.akkad.store.journal;

import dev.akkad.base.DaemonThreads;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDb;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the next segment ahead, and closes and removes former ones, on a thread of its own so that no append waits
 * for it. Tasks run in the order of the calls, which come from one thread at a time.
 */
final class SegmentKeeper {
    /** A segment that is open for writing. */
    record Open(Segment segment, LevelDb db) {}

    /** Work whose failure costs only disk space. */
    @FunctionalInterface
    private interface Chore {
        void run() throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(SegmentKeeper.class);

    private final Path directory;
    private final LevelSettings settings;
    private final SpaceGuard space;
    private final JournalHistory history;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("akkad-journal-keeper"));
    /** Dropped and not yet removed, oldest first. Only the keeper's thread uses it. */
    private final Deque<Segment> dropped = new ArrayDeque<>();

    private long spareNumber;
    private CompletableFuture<Open> spare;

    SegmentKeeper(Path directory, long next, LevelSettings settings, SpaceGuard space, JournalHistory history) {
        this.directory = directory;
        this.settings = settings;
        this.space = space;
        this.history = history;
        this.spareNumber = next;
        this.spare = openSpare();
    }

    /** Whether {@link #takeSpare} would not wait. Repeats an attempt that failed. */
    boolean hasSpare() {
        if (spare.isCompletedExceptionally()) {
            spare = openSpare();
            return false;
        }
        return spare.isDone();
    }

    /** The next segment: empty, and with durable names. If this throws, it may be called again. */
    Open takeSpare() throws IOException {
        if (spare.handle((open, failure) -> open == null).join()) {
            spare = openSpare(); // the cause may have passed since
        }
        try {
            Open taken = spare.join();
            spareNumber++;
            spare = openSpare();
            return taken;
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }

    private CompletableFuture<Open> openSpare() {
        Segment segment = new Segment(spareNumber, JournalFiles.segment(directory, spareNumber));
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return open(segment);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                thread);
    }

    private Open open(Segment segment) throws IOException {
        Directories.delete(segment.directory()); // what a failed attempt left
        space.check(0);
        return new Open(segment, LevelDb.create(segment.directory(), settings));
    }

    /** Closes a segment, which frees its memtable. */
    void close(Open open) {
        later(open.db()::close);
    }

    /** Deletes a segment that has no record of its own. */
    void delete(Segment segment) {
        later(segment::delete);
    }

    /**
     * Deletes segments or moves them to the history. One that fails waits for the next call, and so do later ones of
     * a history, which must have no gap.
     */
    void drop(List<Segment> segments) {
        later(() -> {
            dropped.addAll(segments);
            for (Segment segment : List.copyOf(dropped)) {
                try {
                    history.take(segment, space);
                    dropped.remove(segment);
                } catch (IOException e) {
                    if (history.isKept()) {
                        throw e;
                    }
                    warn(e);
                }
            }
        });
    }

    private void later(Chore chore) {
        thread.execute(() -> {
            try {
                chore.run();
            } catch (IOException e) {
                warn(e);
            }
        });
    }

    private void warn(IOException failure) {
        LOG.warn("cannot clean up the journal in {}: {}", directory, failure.toString());
    }

    /** Deletes the spare, and waits for all tasks. */
    void stop() {
        later(() -> {
            if (!spare.isCompletedExceptionally()) {
                spare.join().db().close();
            }
            new Segment(spareNumber, JournalFiles.segment(directory, spareNumber)).delete();
        });
        CompletableFuture.runAsync(thread::shutdown, thread).join();
    }
}
