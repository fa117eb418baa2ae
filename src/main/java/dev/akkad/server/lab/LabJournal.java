package dev.akkad.server.lab;

import dev.akkad.store.journal.JournalLog;
import java.io.IOException;
import java.util.List;

/** A journal whose writes can block, be slow, fail, or crash the process. */
final class LabJournal implements JournalLog {
    private final JournalLog real;
    private final DiskFault fault;
    private final Points points;
    private final Pauses pauses;

    LabJournal(JournalLog real, DiskFault fault, Points points, Pauses pauses) {
        this.real = real;
        this.fault = fault;
        this.points = points;
        this.pauses = pauses;
    }

    @Override
    public void append(List<Record> records, long compactedTo) throws IOException {
        pauses.beforeJournalWrite();
        fault.beforeWrite(points);
        points.hit(Point.RAFT_BEFORE_SAVE);
        real.append(records, compactedTo);
        points.hit(Point.RAFT_AFTER_SAVE);
    }

    @Override
    public long firstSequence() {
        return real.firstSequence();
    }

    @Override
    public long lastSequence() {
        return real.lastSequence();
    }

    @Override
    public void replay(long from, long to, Visitor visitor) throws IOException {
        real.replay(from, to, visitor);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }
}
