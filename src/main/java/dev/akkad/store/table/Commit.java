package dev.akkad.store.table;

import dev.akkad.machine.mvcc.Revision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The changes to the tables that one catalog record will make. Until it is written, no reader sees them. */
final class Commit {
    final List<Table> tables;
    final Map<Long, Catalog.Listing> listings = new TreeMap<>();
    /** To be deleted if the commit fails. */
    final List<TableFile> created = new ArrayList<>();
    /** To be deleted if it succeeds. */
    final List<TableFile> retired = new ArrayList<>();

    private final TableDirectory directory;
    private final TableSettings settings;
    private final ByteBuffer buffer;

    Commit(List<Table> tables, TableDirectory directory, TableSettings settings, ByteBuffer buffer) {
        this.tables = new ArrayList<>(tables);
        this.directory = directory;
        this.settings = settings;
        this.buffer = buffer;
    }

    void append(Iterator<Row> rows) throws IOException {
        while (rows.hasNext()) {
            Row first = rows.next();
            if (!tables.isEmpty() && last().last().compareTo(first.revision()) >= 0) {
                throw Slots.outOfOrder(first.revision());
            }
            if (tables.isEmpty() || last().isSealed()) {
                tables.add(Table.empty(directory.create()));
                created.add(last().file());
            }
            try (TableWriter writer = new TableWriter(last(), settings, buffer)) {
                writer.append(first);
                while (rows.hasNext() && !writer.isFull()) {
                    writer.append(rows.next());
                }
                set(tables.size() - 1, writer.finish(writer.isFull()), new BitSet());
            }
        }
    }

    /** Seals the open table, if there is one. */
    void seal() throws IOException {
        if (!tables.isEmpty() && !last().isSealed()) {
            try (TableWriter writer = new TableWriter(last(), settings, buffer)) {
                set(tables.size() - 1, writer.finish(true), new BitSet());
            }
        }
    }

    /** Ignores revisions that are not there. */
    void remove(List<Revision> revisions) {
        Map<Integer, BitSet> slots = new TreeMap<>();
        for (Revision revision : revisions) {
            int at = TableSet.floor(tables, revision);
            int slot = at < 0 ? -1 : tables.get(at).find(revision);
            if (slot >= 0) {
                slots.computeIfAbsent(at, first -> new BitSet()).set(slot);
            }
        }
        slots.forEach((at, removed) -> set(at, tables.get(at), removed));
    }

    /** Replaces tables by a copy of their live records, less those that were removed while it was made. */
    void replace(List<Table> sources, Table copy) {
        BitSet removed = new BitSet();
        for (int slot = 0; slot < copy.slots().count(); slot++) {
            Revision revision = copy.slots().revision(slot);
            int at = TableSet.floor(tables, revision);
            removed.set(slot, at < 0 || tables.get(at).find(revision) < 0);
        }
        List<TableFile> files = sources.stream().map(Table::file).toList();
        retire(table -> files.contains(table.file()));
        int at = TableSet.floor(tables, copy.first()) + 1;
        tables.add(at, copy);
        set(at, copy, removed);
    }

    /** Call last. */
    void retireEmptyTables() {
        retire(table -> table.isSealed() && table.liveBytes() == 0);
    }

    private void retire(Predicate<Table> isGone) {
        for (Iterator<Table> all = tables.iterator(); all.hasNext(); ) {
            Table table = all.next();
            if (isGone.test(table)) {
                all.remove();
                retired.add(table.file());
                listings.put(table.file().number, new Catalog.Listing(0, 0, 0, true, new BitSet()));
            }
        }
    }

    /** Appending comes before removing, so a table's last listing of this commit has all its removals. */
    private void set(int at, Table table, BitSet removed) {
        tables.set(at, removed.isEmpty() ? table : table.without(removed));
        listings.put(table.file().number, Catalog.Listing.of(table, removed));
    }

    private Table last() {
        return tables.get(tables.size() - 1);
    }
}
