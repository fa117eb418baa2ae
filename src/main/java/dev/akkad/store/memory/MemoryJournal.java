package dev.akkad.store.memory;

import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.util.List;

/** The journal of one process. After a failed write it refuses all others: only a reopen shows what is durable. */
final class MemoryJournal implements JournalLog {
    private final Disk disk;
    private final Object process;
    private boolean failed;

    MemoryJournal(Disk disk, Object process) {
        this.disk = disk;
        this.process = process;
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
        if (failed) {
            throw new IOException("the journal failed before and must be opened again");
        }
        boolean written = false;
        try {
            disk.faults().begins(DiskFaults.File.JOURNAL);
            disk.append(records, compactedTo);
            disk.faults().ends(DiskFaults.File.JOURNAL);
            written = true;
        } catch (NoSpaceException e) {
            written = true; // nothing was written, so a retry is safe
            throw e;
        } finally {
            failed = !written;
        }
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
