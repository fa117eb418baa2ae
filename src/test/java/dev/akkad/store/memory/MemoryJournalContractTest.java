package dev.akkad.store.memory;

import dev.akkad.store.JournalLogContract;
import dev.akkad.store.journal.JournalLog;

final class MemoryJournalContractTest extends JournalLogContract {
    private final Disk disk = new Disk(new DiskListener() {});

    @Override
    protected JournalLog open() {
        return disk.open().journal();
    }
}
