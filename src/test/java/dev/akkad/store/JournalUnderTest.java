package dev.akkad.store;

import dev.akkad.store.journal.JournalHistory;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.level.StoreHandle;
import java.io.IOException;
import java.nio.file.Path;

/** A journal with the database behind it, opened and closed as one. */
public final class JournalUnderTest implements AutoCloseable {
    private final StoreHandle handle;
    private final LevelJournal journal;

    private JournalUnderTest(StoreHandle handle, LevelJournal journal) {
        this.handle = handle;
        this.journal = journal;
    }

    public static JournalUnderTest open(Path root, LevelSettings settings) throws IOException {
        return open(root, settings, Fixtures.noHistory(root));
    }

    public static JournalUnderTest open(Path root, LevelSettings settings, JournalHistory history) throws IOException {
        return open(root, settings, history, Fixtures.endlessSpace(root));
    }

    static JournalUnderTest open(Path root, LevelSettings settings, JournalHistory history, SpaceGuard space)
            throws IOException {
        StoreHandle handle = StoreHandle.open(root.resolve("journal"), settings);
        try {
            return new JournalUnderTest(
                    handle, LevelJournal.open(handle, root.resolve("journal.mark"), space, history));
        } catch (IOException | RuntimeException e) {
            handle.close();
            throw e;
        }
    }

    public LevelJournal journal() {
        return journal;
    }

    @Override
    public void close() throws IOException {
        journal.close();
        handle.close();
    }
}
