package dev.akkad.store.table;

import java.util.Arrays;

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
        byte[] entry = TableFormat.entry(row, slots.begin(slots.count()));
        slots.add(row.revision(), TableFormat.blockBytes(row));
        byte[] longer = bytes.length - length >= entry.length ? bytes : Arrays.copyOf(bytes, 2 * length + entry.length);
        System.arraycopy(entry, 0, longer, length, entry.length);
        return new IndexEntries(longer, length + entry.length);
    }
}
