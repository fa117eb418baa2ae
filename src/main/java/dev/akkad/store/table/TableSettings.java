package dev.akkad.store.table;

import dev.akkad.base.heap.HeapPlan;

/**
 * How tables are written.
 *
 * @param tableBytes the size at which a table is sealed; the other sizes are fractions of it
 * @param sync false = {@code --unsafe-no-fsync}
 */
public record TableSettings(int tableBytes, boolean sync) {
    /** A start reads the open table at once, so a small heap gets small tables. */
    public static final TableSettings STANDARD =
            new TableSettings((int) Math.min(32 << 20, HeapPlan.ofThisProcess().tableBytes()), true);

    public TableSettings withoutSync() {
        return new TableSettings(tableBytes, false);
    }

    /** The open table's index is in memory, so small records seal a table early. */
    int indexBytes() {
        return tableBytes / 8;
    }

    /** A sync after this many bytes, so that the journal's sync never queues behind more. */
    int pieceBytes() {
        return tableBytes / 16;
    }

    /** The changes that a small catalog takes before it is rewritten. */
    int catalogBytes() {
        return tableBytes / 32;
    }
}
