package dev.akkad.store;

import dev.akkad.mvcc.Revision;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableCursor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The revisions that are not yet durable, as an overlay on those on disk.
 *
 * <p>A record leaves this map only after it is durable, so a reader that looks here first and on disk second misses
 * nothing. If a revision is in both, the record here wins.
 */
final class PendingRevisions {
    /** Opens a cursor on the durable revisions. */
    @FunctionalInterface
    interface Durable<T> {
        TableCursor<T> between(Revision from, Revision to) throws IOException;
    }

    /** What a scan visits: whole records, or their heads. */
    record Form<T>(Durable<T> durable, Function<T, Revision> revision, Function<Row, T> ofPending) {}

    /** A row that is put, or null for a removal. */
    record Change(@Nullable Row row) {
        static final Change REMOVAL = new Change(null);
    }

    private final ConcurrentNavigableMap<Revision, Change> pending = new ConcurrentSkipListMap<>();

    void stage(Revision revision, Change change) {
        pending.put(revision, change);
    }

    @Nullable
    Change find(Revision revision) {
        return pending.get(revision);
    }

    /** Forgets the changes of a batch that is durable now. A removal that was staged since then stays. */
    void forget(StagedBatch durable) {
        durable.rows.forEach(row -> pending.remove(row.revision(), new Change(row)));
        durable.removed.forEach(revision -> pending.remove(revision, Change.REMOVAL));
    }

    /** Visits {@code fromMain} ≤ main &lt; {@code toMain}, pending and durable merged, in ascending order. */
    <T> void scan(Form<T> form, long fromMain, long toMain, Predicate<T> visitor) throws IOException {
        Revision from = new Revision(Math.max(fromMain, 0), 0);
        Revision to = new Revision(toMain, 0);
        if (toMain <= from.main()) {
            return;
        }
        // Copy the pending records before opening the cursor: a record being written is then in at least one of them.
        List<Map.Entry<Revision, Change>> staged =
                List.copyOf(pending.subMap(from, to).entrySet());
        try (TableCursor<T> cursor = form.durable.between(from, to)) {
            T disk = cursor.next();
            for (Map.Entry<Revision, Change> memory : staged) {
                for (int order;
                        disk != null && (order = form.revision.apply(disk).compareTo(memory.getKey())) <= 0; ) {
                    if (order < 0 && !visitor.test(disk)) {
                        return;
                    }
                    disk = cursor.next();
                }
                Row row = memory.getValue().row();
                if (row != null && !visitor.test(form.ofPending.apply(row))) {
                    return;
                }
            }
            while (disk != null && visitor.test(disk)) {
                disk = cursor.next();
            }
        }
    }
}
