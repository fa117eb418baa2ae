package dev.akkad.store.table;

import dev.akkad.machine.mvcc.Revision;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The store at one commit: its applied index and its tables, in the order of their revisions. Immutable. */
public final class TableSet {
    /** What a record takes of the heap; see {@link Slots}. */
    public static final int SLOT_BYTES = 16;

    /** What a record adds to a table's weight: many small ones make a large index. */
    private static final int RECORD_WEIGHT = 512;

    private final long index;
    private final long term;
    private final long bucketBytes;
    private final long liveBytes;
    private final long garbageBytes;
    private final long overheadBytes;
    private final long liveOverheadBytes;
    private final long slots;
    private final long removedSlots;
    final List<Table> tables;

    TableSet(long index, long term, List<Table> tables, long bucketBytes) {
        this.index = index;
        this.term = term;
        this.tables = List.copyOf(tables);
        this.bucketBytes = bucketBytes;
        this.liveBytes =
                bucketBytes + tables.stream().mapToLong(Table::liveBytes).sum();
        this.garbageBytes = tables.stream().mapToLong(Table::removedBytes).sum();
        this.overheadBytes = tables.stream().mapToLong(Table::overheadBytes).sum();
        this.liveOverheadBytes =
                tables.stream().mapToLong(Table::liveOverheadBytes).sum();
        this.slots = tables.stream().mapToLong(table -> table.slots().count()).sum();
        this.removedSlots = tables.stream()
                .mapToLong(table -> table.removed().cardinality())
                .sum();
    }

    /** With the same index and live bytes, and without the memory. */
    public TableSet withoutTables() {
        return new TableSet(index, term, List.of(), liveBytes);
    }

    public long slotBytes() {
        return SLOT_BYTES * slots;
    }

    /** The part that removed records take. */
    public long garbageSlotBytes() {
        return SLOT_BYTES * removedSlots;
    }

    /** The slots of the tables that a later state has retired. The readers that still hold a table share its cost. */
    long slotBytesBeyond(TableSet later) {
        Set<TableFile> kept = later.tables.stream().map(Table::file).collect(Collectors.toSet());
        return tables.stream()
                .filter(table -> !kept.contains(table.file()))
                .mapToLong(table -> (long) SLOT_BYTES
                        * table.slots().count()
                        / Math.max(1, table.file().references()))
                .sum();
    }

    public long index() {
        return index;
    }

    public long term() {
        return term;
    }

    /** The keys and values of all records that are not removed. */
    public long liveBytes() {
        return liveBytes;
    }

    /** The keys and values of the removed records that the tables still hold. */
    public long garbageBytes() {
        return garbageBytes;
    }

    /** The headers, checksums and indexes of all records. */
    public long overheadBytes() {
        return overheadBytes;
    }

    public long liveOverheadBytes() {
        return liveOverheadBytes;
    }

    long bucketBytes() {
        return bucketBytes;
    }

    /** The position of the last table that begins at or before {@code revision}; -1 if there is none. */
    static int floor(List<Table> tables, Revision revision) {
        int low = 0;
        int high = tables.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (tables.get(middle).slots().compare(0, revision) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** The tables that may hold revisions from {@code from} to {@code to}. */
    List<Table> between(Revision from, Revision to) {
        int first = Math.max(0, floor(tables, from));
        return tables.subList(first, Math.max(first, floor(tables, to) + 1));
    }

    /**
     * What to copy next: the eligible table with the largest share of garbage, and its small neighbours, so that small
     * tables do not pile up. Empty if no eligible table has garbage.
     */
    List<Table> worthCopying(Predicate<Table> isEligible, int tableBytes) {
        Table deadest = tables.stream()
                .filter(table -> table.removedBytes() > 0 && isEligible.test(table))
                .min(Comparator.comparingDouble(table -> (double) table.liveBytes() / table.removedBytes()))
                .orElse(null);
        if (deadest == null) {
            return List.of();
        }
        int from = floor(tables, deadest.first());
        int to = from + 1;
        long room = tableBytes / 2 - weight(deadest);
        while (from > 0 && weight(tables.get(from - 1)) <= Math.min(room, tableBytes / 8)) {
            room -= weight(tables.get(--from));
        }
        while (to < tables.size()
                && tables.get(to).isSealed()
                && weight(tables.get(to)) <= Math.min(room, tableBytes / 8)) {
            room -= weight(tables.get(to++));
        }
        return tables.subList(from, to);
    }

    private static long weight(Table table) {
        return table.liveBytes()
                + (long) RECORD_WEIGHT
                        * (table.slots().count() - table.removed().cardinality());
    }

    /** The key and the value of a revision's record; 0 if there is none. */
    public int recordBytes(Revision revision) {
        for (Table table : between(revision, revision)) {
            int slot = table.find(revision);
            if (slot >= 0) {
                return table.recordBytes(slot);
            }
        }
        return 0;
    }
}
