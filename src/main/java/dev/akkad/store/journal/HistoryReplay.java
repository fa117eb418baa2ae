package dev.akkad.store.journal;

import java.nio.file.Path;

/** Passes stored journal records to a visitor in order, skipping duplicates and refusing gaps. */
public final class HistoryReplay {
    private final Path journal;
    private final JournalLog.Visitor visitor;
    private final JournalFormat format = new JournalFormat();
    private long next;
    private int checksum;

    public HistoryReplay(Path journal, JournalLog.Visitor visitor) {
        this.journal = journal;
        this.visitor = visitor;
    }

    /** @param value the record in its stored encoding */
    public void record(long sequence, byte[] value) throws JournalDamagedException {
        boolean isFirst = next == 0;
        if (!isFirst && sequence < next) {
            return;
        }
        if (!isFirst && sequence > next) {
            throw new JournalDamagedException("journal " + journal + ": record " + next + " is missing");
        }
        JournalLog.Record record = format.decode(sequence, value);
        if (record == null || (!isFirst && JournalFormat.before(value) != checksum)) {
            throw new JournalDamagedException("journal " + journal + ": record " + sequence + " is damaged");
        }
        checksum = JournalFormat.checksumOf(value);
        next = sequence + 1;
        visitor.visit(record);
    }
}
