package dev.akkad.store.table;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The entries of an index. Like {@link Slots}, a longer one shares the array and fills it beyond this length. */
final class IndexEntries {
    static final IndexEntries NONE = new IndexEntries(new byte[0], 0);

    final byte[] bytes;
    final int length;

    IndexEntries(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    /** These entries and that of one more record, which it also adds to {@code slots}. */
    IndexEntries plus(Row row, Slots slots) {
        return plus(row.head(), TableFormat.blockBytes(row), slots);
    }

    /**
     * The same for damaged blocks, which must be marked as removed. Their revisions are made up, between their
     * neighbours'. A table may begin inside a revision, so its first blocks get the highest that they can have.
     *
     * @param next the record after them; null = none
     */
    IndexEntries plusDamaged(long firstMain, @Nullable Row next, int count, int allBytes, Slots slots) {
        long highestSub = next != null && next.revision().main() == firstMain
                ? next.revision().sub() - 1
                : Integer.MAX_VALUE;
        IndexEntries longer = this;
        for (int i = 0; i < count; i++) {
            Revision madeUp = slots.count() == 0
                    ? new Revision(firstMain, highestSub - (count - 1))
                    : TableUpkeep.after(slots.revision(slots.count() - 1));
            int blockBytes = allBytes / count + (i == 0 ? allBytes % count : 0);
            longer = longer.plus(new RevisionHead(madeUp, false, Bytes.EMPTY, 0, 0), blockBytes, slots);
        }
        return longer;
    }

    private IndexEntries plus(RevisionHead head, int blockBytes, Slots slots) {
        byte[] entry = TableFormat.entry(head, slots.begin(slots.count()), blockBytes);
        slots.add(head.revision().main(), head.revision().sub(), head.tombstone(), head.checksum(), blockBytes);
        byte[] longer = bytes.length - length >= entry.length ? bytes : Arrays.copyOf(bytes, 2 * length + entry.length);
        System.arraycopy(entry, 0, longer, length, entry.length);
        return new IndexEntries(longer, length + entry.length);
    }
}
