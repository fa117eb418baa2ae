package dev.akkad.store.memory;

import dev.akkad.store.journal.JournalLog;
import java.io.IOException;
import java.util.List;

/** The journal of one process. After a failed write it refuses all others: only a reopen shows what is durable. */
final class MemoryJournal implements JournalLog {
    private final Disk disk;
    private final Object process;
    private final Writes writes;

    MemoryJournal(Disk disk, Object process) {
        this.disk = disk;
        this.process = process;
        this.writes = new Writes(disk, DiskFaults.File.JOURNAL);
    }

    @Override
    public void append(List<Record> records, long compactedTo) throws IOException {
        disk.require(process);
        long expected = disk.lastSequence();
        for (Record record : records) {
            expected++;
            if (record.sequence() != expected) {
                throw new IllegalArgumentException("sequence: " + record.sequence() + " (expected: " + expected + ")");
            }
        }
        if (writes.hasFailed()) {
            throw new IOException("the journal failed before and must be opened again");
        }
        writes.run(() -> disk.append(records, compactedTo));
    }

    @Override
    public long firstSequence() {
        return disk.firstSequence();
    }

    @Override
    public long lastSequence() {
        return disk.lastSequence();
    }

    @Override
    public void replay(long from, long to, Visitor visitor) throws IOException {
        disk.require(process);
        List<Record> records = disk.records();
        disk.faults().replays(records.size());
        for (Record record : records) {
            if (record.sequence() >= from && record.sequence() <= to) {
                visitor.visit(record);
            }
        }
    }

    @Override
    public void close() {}
}
