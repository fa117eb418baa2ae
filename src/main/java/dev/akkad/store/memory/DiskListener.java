package dev.akkad.store.memory;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.journal.JournalLog;
import java.util.List;

/** Observes a member's writes at the moment they take effect. */
public interface DiskListener {
    /** These records are durable in the journal. */
    default void journaled(List<JournalLog.Record> records) {}

    /** A store was opened that holds the machine at {@code index}. */
    default void opened(long index) {}

    /** The machine made this revision, in memory. */
    default void revised(Revision revision, boolean tombstone, Bytes encoded) {}

    /** The machine has applied everything up to {@code index}, in memory. */
    default void applied(long index, long term) {}

    /** A snapshot was received in full. */
    default void received(long index) {}

    /** The machine is durable at {@code index}. */
    default void stored(long index) {}
}
