package dev.akkad.store.memory;

import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.JournalLogContract;

final class MemoryJournalContractTest extends JournalLogContract {
    private final Disk disk = new Disk(new DiskListener() {});

    @Override
    protected JournalLog open() {
        return disk.open().journal();
    }
}
