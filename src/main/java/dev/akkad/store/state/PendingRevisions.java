package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableCursor;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The puts and removals of revisions that are not yet durable, as an overlay on those on disk.
 *
 * <p>A change is forgotten only after it is durable, and a row before its removal. So a reader misses nothing if it
 * looks at the removals first, then at the rows, then on disk.
 */
final class PendingRevisions {
    /** Opens a cursor on the durable revisions. */
    @FunctionalInterface
    interface Durable<T> {
        TableCursor<T> between(Revision from, Revision to) throws IOException;
    }

    /** What a scan visits: whole records or their heads. */
    record Form<T>(Durable<T> durable, Function<T, Revision> revision, Function<Row, T> ofPending) {}

    private static final Comparator<PendingRows> BY_REVISION = Comparator.comparing(PendingRows::first);

    /** Ascending. Not linked: one dead node in the old generation would keep all later ones alive. */
    private final List<PendingRows> rows = new ArrayList<>();

    private final NavigableSet<Revision> removed = new ConcurrentSkipListSet<>();

    /** Adds a row here and to the batch that is being staged. Returns the bytes of its key, if it was packed. */
    synchronized int put(Row row, List<PendingRows> staged) {
        Bytes deleted = row.tombstone() ? KeyValueCodec.keyOfTombstone(row.value()) : null;
        if (deleted == null) {
            add(new PendingRows.One(row), staged);
            return 0;
        }
        if (!staged.isEmpty()
                && staged.get(staged.size() - 1) instanceof PendingRows.Tombstones last
                && last.takes(row.revision())) {
            return last.add(deleted);
        }
        PendingRows.Tombstones next = new PendingRows.Tombstones(row.revision(), deleted);
        add(next, staged);
        return next.add(deleted);
    }

    private void add(PendingRows next, List<PendingRows> staged) {
        rows.add(next);
        staged.add(next);
    }

    void remove(Revision revision) {
        removed.add(revision);
    }

    boolean isRemoved(Revision revision) {
        return removed.contains(revision);
    }

    /** It finds no packed tombstone. */
    synchronized @Nullable Row find(Revision revision) {
        int at = ceiling(revision);
        return at < rows.size()
                        && rows.get(at) instanceof PendingRows.One one
                        && one.first().equals(revision)
                ? one.row()
                : null;
    }

    private int ceiling(Revision revision) {
        int at =
                Collections.binarySearch(rows, new PendingRows.One(new Row(revision, false, Bytes.EMPTY)), BY_REVISION);
        return at < 0 ? -at - 1 : at;
    }

    /** Forgets the changes of the oldest batch, which is durable now. */
    void forget(StagedBatch durable) {
        synchronized (this) {
            rows.subList(0, durable.rows.size()).clear();
        }
        durable.removed.forEach(removed::remove);
    }

    /** The changes to a range of revisions at one moment. Those on disk count up to {@code firstPending}. */
    private record Overlay(Revision from, Revision firstPending, Set<Revision> hidden, Iterator<Row> rows) {
        void visitPending(Predicate<Row> visitor) {
            while (rows.hasNext()) {
                Row row = rows.next();
                if (row.revision().compareTo(from) >= 0 && !hidden.contains(row.revision()) && !visitor.test(row)) {
                    return;
                }
            }
        }
    }

    private Overlay overlay(Revision from, long toMain) {
        Revision to = toMain > from.main() ? new Revision(toMain, 0) : from;
        Set<Revision> hidden = new HashSet<>(removed.subSet(from, to));
        synchronized (this) {
            // Inside a main revision, the rows before may reach beyond its place.
            List<PendingRows> pending = rows.subList(Math.max(0, ceiling(from) - Long.signum(from.sub())), ceiling(to));
            return new Overlay(
                    from, pending.isEmpty() ? to : pending.get(0).first(), hidden, PendingRows.rowsOf(pending));
        }
    }

    static Revision startOf(long main) {
        return new Revision(Math.max(main, 0), 0);
    }

    /**
     * Visits the revisions from {@code from} on with main &lt; {@code toMain}, durable and then pending, in ascending
     * order.
     */
    <T> void scan(Form<T> form, Revision from, long toMain, Predicate<T> visitor) throws IOException {
        if (toMain <= from.main()) {
            return;
        }
        Overlay overlay = overlay(from, toMain);
        try (TableCursor<T> cursor = form.durable.between(overlay.from, overlay.firstPending)) {
            for (T record = cursor.next(); record != null; record = cursor.next()) {
                if (!overlay.hidden.contains(form.revision.apply(record)) && !visitor.test(record)) {
                    return;
                }
            }
        }
        overlay.visitPending(row -> visitor.test(form.ofPending.apply(row)));
    }

    /** The same for their checksums. */
    void scanChecksums(Tables durable, long fromMain, long toMain, ChecksumVisitor visitor) {
        Overlay overlay = overlay(startOf(fromMain), toMain);
        ChecksumVisitor unlessHidden = (main, sub, tombstone, checksum, length) -> {
            if (!overlay.hidden.contains(new Revision(main, sub))) {
                visitor.visit(main, sub, tombstone, checksum, length);
            }
        };
        durable.checksums(overlay.from, overlay.firstPending, overlay.hidden.isEmpty() ? visitor : unlessHidden);
        overlay.visitPending(row -> {
            visitor.visit(row.head());
            return true;
        });
    }
}
