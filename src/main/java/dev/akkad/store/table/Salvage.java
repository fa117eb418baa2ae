package dev.akkad.store.table;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a damaged store without its damaged records. The earlier versions of their keys are left out too: a history
 * must have no gap, and an old value must not pass for the current one.
 */
public final class Salvage {
    /** Hears of all that is left out. */
    public interface Listener {
        /** @param isDamaged false if it is intact, but precedes a damaged version */
        void leftOut(Bytes key, long revision, boolean isDamaged);

        /** Records whose keys are unknown. An earlier value of such a key, or a key that they deleted, may remain. */
        void unreadable(Path table, long fromRevision);
    }

    private record Version(long createRevision, long version) {}

    private final Listener listener;
    private boolean hasLeftOut;

    public Salvage(Listener listener) {
        this.listener = listener;
    }

    public boolean hasLeftOut() {
        return hasLeftOut;
    }

    /** Without a usable index it reads the blocks, which have all that the index has. */
    Table open(TableFile file, Catalog.Listing listing) throws IOException {
        try {
            return Table.open(file, listing, new TableCursor.Buffer());
        } catch (DamagedException e) {
            return scan(file, listing);
        }
    }

    private Table scan(TableFile file, Catalog.Listing listing) throws IOException {
        byte[] blocks = file.read(0, (int) Math.min(listing.bytes(), file.length()), new byte[listing.bytes()]);
        Slots slots = new Slots();
        IndexEntries entries = IndexEntries.NONE;
        BitSet removed = (BitSet) listing.removed().clone();
        boolean isNumbered = true;
        for (int at = 0; at < blocks.length; at = slots.begin(slots.count())) {
            Row row = TableFormat.row(blocks, at, blocks.length, false);
            if (row != null) {
                entries = entries.plus(row, slots);
                continue;
            }
            int slot = slots.count();
            int end = TableFormat.nextIntact(blocks, at);
            int count = TableFormat.countDamaged(blocks, at, end, isNumbered ? listing.records() - slot : 0);
            if (count == 0 && listing.isSealed() && end < blocks.length && removed.length() > slot) {
                // Compacted records of this table could bring back keys whose tombstones a later table has dropped.
                throw file.damaged(
                        "its index and its records are both damaged, so nobody can tell which are compacted");
            }
            Row next = TableFormat.row(blocks, end, blocks.length, true);
            Row claimed = count == 1 && !removed.get(slot) ? plausible(blocks, at, end) : null;
            if (claimed != null
                    && (slot == 0
                            ? claimed.revision().main() == listing.first()
                            : slots.compare(slot - 1, claimed.revision()) < 0)
                    && (next == null || claimed.revision().compareTo(next.revision()) < 0)) {
                entries = entries.plus(claimed, slots); // removeBroken finds it damaged, and names it
                continue;
            }
            entries = entries.plusDamaged(listing.first(), next, Math.max(1, count), end - at, slots);
            if (count == 0 || removed.nextClearBit(slot) < slot + count) {
                hasLeftOut = true;
                listener.unreadable(file.path, slots.revision(slot).main());
            }
            if (count == 0) {
                isNumbered = false;
                removed.clear(slot, Math.max(slot, removed.length())); // the later slots have lost their numbers
            }
            removed.set(slot, slots.count());
        }
        return new Table(file, slots, entries, 0, new BitSet(), 0).without(removed.get(0, slots.count()));
    }

    /**
     * Replaces each table by one without the records that are left out. @param tables in the order of their revisions
     */
    void removeBroken(List<Table> tables) throws IOException {
        Set<Revision> damaged = new HashSet<>();
        Map<Bytes, Revision> keptFrom = findBreaks(tables, damaged);
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            BitSet gone = new BitSet();
            for (RevisionHead head : heads(table)) {
                Bytes key =
                        KeyValueCodec.decodeWithoutValue(head.withoutValue()).key();
                if (head.revision().compareTo(keptFrom.getOrDefault(key, Tables.FIRST)) < 0) {
                    gone.set(table.find(head.revision()));
                    hasLeftOut = true;
                    listener.leftOut(key, head.revision().main(), damaged.contains(head.revision()));
                }
            }
            tables.set(i, table.without(gone));
        }
    }

    /** For each key whose history is broken, the revision from which it is whole. */
    private static Map<Bytes, Revision> findBreaks(List<Table> tables, Set<Revision> damaged) throws IOException {
        Map<Bytes, Revision> keptFrom = new HashMap<>();
        Map<Bytes, Version> expected = new HashMap<>();
        for (Table table : tables) {
            for (RevisionHead head : heads(table)) {
                KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
                Version next = expected.put(
                        kv.key(),
                        head.tombstone() ? new Version(0, 1) : new Version(kv.createRevision(), kv.version() + 1));
                Version found = new Version(kv.version() == 1 ? 0 : kv.createRevision(), kv.version());
                if (!isIntact(table, head.revision())) {
                    damaged.add(head.revision());
                    keptFrom.put(kv.key(), TableUpkeep.after(head.revision()));
                } else if (next != null && !head.tombstone() && !kv.key().isEmpty() && !next.equals(found)) {
                    keptFrom.put(kv.key(), head.revision()); // a version before it was unreadable
                }
            }
        }
        return keptFrom;
    }

    private static List<RevisionHead> heads(Table table) throws IOException {
        List<RevisionHead> heads = new ArrayList<>();
        TableCursor.Buffer buffer = new TableCursor.Buffer();
        for (int slot = 0; slot < table.slots().count(); ) {
            slot = table.heads(slot, table.slots().count(), buffer, heads);
        }
        return heads;
    }

    /** What a damaged block claims to be; null if that makes no sense. */
    private static @Nullable Row plausible(byte[] blocks, int begin, int end) {
        try {
            Row row = TableFormat.unverifiedRow(blocks, begin, end);
            KeyValue kv = KeyValueCodec.decodeWithoutValue(row.head().withoutValue());
            boolean fits = row.tombstone() || kv.modRevision() == row.revision().main();
            return fits
                            && !kv.key().isEmpty()
                            && row.revision().sub() == (int) row.revision().sub()
                    ? row
                    : null;
        } catch (RuntimeException | AssertionError e) {
            return null;
        }
    }

    private static boolean isIntact(Table table, Revision revision) {
        try {
            table.row(table.find(revision));
            return true;
        } catch (IOException e) {
            return false; // a read error of the disk too
        }
    }
}
