package dev.akkad.store.table;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Frees space and verifies values, in steps of at most one table, on a background thread. Commits go on meanwhile:
 * sealed tables do not change, and a copy takes the writer's lock only for its own commit.
 */
public final class TableUpkeep {
    private final Tables tables;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Tables.BUFFER_BYTES);
    private Revision scrubbed = Tables.FIRST;
    private Revision scrubsTo = Tables.FIRST;

    TableUpkeep(Tables tables) {
        this.tables = tables;
    }

    /** Tables up to this number exist now; later ones, copies among them, get higher numbers. */
    public long newestTable() {
        return tables.current().tables.stream()
                .mapToLong(table -> table.file().number)
                .max()
                .orElse(0);
    }

    /**
     * Deletes an unlisted table or else, while there is more garbage than {@code garbageMax} in all, frees that of one
     * table with a number up to {@code numberMax}.
     *
     * @return false if there was nothing to do
     */
    public synchronized boolean free(long garbageMax, long numberMax, SpaceGuard space) throws IOException {
        if (tables.isClosed()) {
            return false; // its directory may be in deletion, or another process's
        }
        try {
            if (tables.directory.hasUnlisted()) {
                tables.deleteUnlisted(1);
                return true;
            }
            return tables.current().garbageBytes() > garbageMax
                    && copy(table -> table.file().number <= numberMax, space);
        } catch (IOException e) {
            if (tables.isClosed()) {
                return false; // a snapshot has replaced the store, or the member stops
            }
            throw e;
        }
    }

    private boolean copy(Predicate<Table> isEligible, SpaceGuard space) throws IOException {
        List<Table> sources = tables.retain(state -> state.worthCopying(isEligible, tables.settings.tableBytes()));
        try (TableCursor<Row> rows = new TableCursor<>(sources, Tables.FIRST, Tables.END, Table::rows)) {
            if (sources.isEmpty()) {
                return false;
            }
            space.checkRewrite(sources.stream().mapToLong(Table::liveBytes).sum());
            if (sources.get(sources.size() - 1).isSealed()) {
                Table copy = write(rows);
                tables.rearrange(List.of(copy.file()), commit -> commit.replace(sources, copy));
            } else {
                tables.rearrange(List.of(), Commit::seal);
            }
            return true;
        }
    }

    private Table write(TableCursor<Row> rows) throws IOException {
        TableFile file = tables.directory.create();
        try (TableWriter writer = new TableWriter(Table.empty(file), tables.settings, buffer)) {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                writer.append(row);
            }
            return writer.finish(true);
        } catch (IOException | RuntimeException e) {
            file.release();
            Files.deleteIfExists(own(file.path));
            throw e;
        }
    }

    /**
     * Verifies about {@code bytesMax} more of the live records, and the indexes of the tables that it enters. A pass
     * ends at the revision that was newest when it began.
     *
     * @return false if that ended a pass; the next call begins another
     */
    public synchronized boolean scrub(long bytesMax) throws IOException {
        List<Table> all = tables.current().tables;
        if (scrubbed.equals(Tables.FIRST) && !all.isEmpty()) {
            scrubsTo = after(all.get(all.size() - 1).last());
        }
        List<Table> rest = tables.retain(state -> state.between(scrubbed, scrubsTo));
        try (TableCursor<Row> rows = new TableCursor<>(rest, scrubbed, scrubsTo, TableUpkeep::withIndex)) {
            for (long bytes = 0; bytes < bytesMax; ) {
                Row row = rows.next();
                if (row == null) {
                    scrubbed = Tables.FIRST;
                    return false;
                }
                bytes += TableFormat.blockBytes(row);
                scrubbed = after(row.revision());
            }
            return true;
        }
    }

    private static int withIndex(Table table, int from, int to, TableCursor.Buffer buffer, Collection<Row> rows)
            throws IOException {
        if (from == table.removed().nextClearBit(0)) {
            table.index(buffer);
        }
        return table.rows(from, to, buffer, rows);
    }

    static Revision after(Revision revision) {
        return new Revision(revision.main(), revision.sub() + 1);
    }

    /** Returns once no step is running. */
    synchronized void awaitStep() {}
}
