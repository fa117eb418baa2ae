package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.ChecksumVisitor;
import dev.akkad.mvcc.Revision;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableCursor;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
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

    private static final Comparator<Row> BY_REVISION = Comparator.comparing(Row::revision);

    /** Ascending. Not linked: one dead node in the old generation would keep all later ones alive. */
    private final List<Row> rows = new ArrayList<>();

    private final NavigableSet<Revision> removed = new ConcurrentSkipListSet<>();

    synchronized void put(Row row) {
        rows.add(row);
    }

    void remove(Revision revision) {
        removed.add(revision);
    }

    boolean isRemoved(Revision revision) {
        return removed.contains(revision);
    }

    synchronized @Nullable Row find(Revision revision) {
        int at = ceiling(revision);
        return at < rows.size() && rows.get(at).revision().equals(revision) ? rows.get(at) : null;
    }

    private synchronized List<Row> between(Revision from, Revision to) {
        return new ArrayList<>(rows.subList(ceiling(from), ceiling(to)));
    }

    private int ceiling(Revision revision) {
        int at = Collections.binarySearch(rows, new Row(revision, false, Bytes.EMPTY), BY_REVISION);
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
    private record Overlay(Revision from, Revision firstPending, Set<Revision> hidden, List<Row> rows) {}

    private Overlay overlay(long fromMain, long toMain) {
        Revision from = new Revision(Math.max(fromMain, 0), 0);
        Revision to = new Revision(Math.max(toMain, from.main()), 0);
        Set<Revision> hidden = new HashSet<>(removed.subSet(from, to));
        List<Row> pending = between(from, to);
        Revision firstPending = pending.isEmpty() ? to : pending.get(0).revision();
        pending.removeIf(row -> hidden.contains(row.revision()));
        return new Overlay(from, firstPending, hidden, pending);
    }

    /** Visits {@code fromMain} ≤ main &lt; {@code toMain}, durable and then pending, in ascending order. */
    <T> void scan(Form<T> form, long fromMain, long toMain, Predicate<T> visitor) throws IOException {
        if (toMain <= fromMain) {
            return;
        }
        Overlay overlay = overlay(fromMain, toMain);
        try (TableCursor<T> cursor = form.durable.between(overlay.from, overlay.firstPending)) {
            for (T record = cursor.next(); record != null; record = cursor.next()) {
                if (!overlay.hidden.contains(form.revision.apply(record)) && !visitor.test(record)) {
                    return;
                }
            }
        }
        for (Row row : overlay.rows) {
            if (!visitor.test(form.ofPending.apply(row))) {
                return;
            }
        }
    }

    /** The same for their checksums. */
    void scanChecksums(Tables durable, long fromMain, long toMain, ChecksumVisitor visitor) {
        Overlay overlay = overlay(fromMain, toMain);
        ChecksumVisitor unlessHidden = (main, sub, tombstone, checksum, length) -> {
            if (!overlay.hidden.contains(new Revision(main, sub))) {
                visitor.visit(main, sub, tombstone, checksum, length);
            }
        };
        durable.checksums(overlay.from, overlay.firstPending, overlay.hidden.isEmpty() ? visitor : unlessHidden);
        overlay.rows.forEach(row -> visitor.visit(row.head()));
    }
}
