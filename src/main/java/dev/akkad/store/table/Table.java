package dev.akkad.store.table;

import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * One table at one commit. Immutable: appending and removing make a new one over the same file.
 *
 * @param entries the index of the open table; null once it is sealed into the file
 * @param indexBytes what follows the records in the file of a sealed table
 * @param removed the slots that compactions have removed
 * @param removedBytes their keys and values
 */
record Table(
        TableFile file,
        Slots slots,
        @Nullable IndexEntries entries,
        int indexBytes,
        BitSet removed,
        long removedBytes) {
    /** A scan reads this much at once. */
    static final int READ_BYTES = 256 << 10;

    /** All heads of a table would outlive young collections, and fill the old generation. */
    private static final int HEADS_AT_ONCE = 256;

    static Table empty(TableFile file) {
        return new Table(file, new Slots(), IndexEntries.NONE, 0, new BitSet(), 0);
    }

    /** Reads and verifies the index of a sealed table, or all records of the open one. */
    static Table open(TableFile file, Catalog.Listing listing, TableCursor.Buffer buffer) throws IOException {
        Slots slots = new Slots();
        IndexEntries entries = null;
        if (listing.isSealed()) {
            IndexEntries index = readIndex(file, listing.bytes(), buffer);
            for (int at = 0; at < index.length; ) {
                at = TableFormat.addSlot(index.bytes, at, slots);
            }
            slots.trim();
        } else {
            entries = IndexEntries.NONE;
            byte[] blocks = file.read(0, listing.bytes(), new byte[listing.bytes()]);
            for (int at = 0; at < blocks.length; at = slots.begin(slots.count())) {
                Row row = TableFormat.row(blocks, at, blocks.length, false);
                if (row != null) {
                    entries = entries.plus(row, slots);
                    continue;
                }
                // Nobody reads a removed record again, but the later slots must keep their numbers.
                int end = TableFormat.nextIntact(blocks, at);
                int count = TableFormat.countDamaged(blocks, at, end, listing.records() - slots.count());
                if (count == 0 || listing.removed().nextClearBit(slots.count()) < slots.count() + count) {
                    throw file.damaged("bad block at byte " + at);
                }
                entries = entries.plusDamaged(
                        listing.first(), TableFormat.row(blocks, end, blocks.length, true), count, end - at, slots);
            }
        }
        if (slots.revision(0).main() != listing.first()
                || listing.removed().length() > slots.count()
                || listing.records() != 0 && listing.records() != slots.count()) {
            throw file.damaged("it does not hold the records that the catalog lists");
        }
        return new Table(
                        file,
                        slots,
                        entries,
                        listing.isSealed() ? (int) (file.length() - listing.bytes()) : 0,
                        new BitSet(),
                        0)
                .without(listing.removed());
    }

    private static IndexEntries readIndex(TableFile file, int recordBytes, TableCursor.Buffer buffer)
            throws IOException {
        long at = (long) recordBytes + TableFormat.TRAILER_BYTES;
        long length = file.length() - at;
        if (length < TableFormat.TRAILER_BYTES + TableFormat.FOOTER_BYTES || length != (int) length) {
            throw file.damaged("its length is wrong");
        }
        int footerAt = (int) length - TableFormat.FOOTER_BYTES;
        byte[] footer = TableFormat.footer(recordBytes, footerAt - TableFormat.TRAILER_BYTES);
        // The footer first: it confirms the length before that much is allocated.
        if (!Arrays.equals(footer, file.read(at + footerAt, footer.length, new byte[footer.length]))) {
            throw file.damaged("its footer or its length is wrong");
        }
        byte[] block = file.read(at, footerAt, buffer.forIndex(footerAt));
        if (!TableFormat.isIntact(block, 0, footerAt)) {
            throw file.damaged("bad index");
        }
        return new IndexEntries(block, footerAt - TableFormat.TRAILER_BYTES);
    }

    boolean isSealed() {
        return entries == null;
    }

    Revision first() {
        return slots.revision(0);
    }

    Revision last() {
        return slots.revision(slots.count() - 1);
    }

    /** The length of the records' blocks. */
    int bytes() {
        return slots.begin(slots.count());
    }

    /** The keys and values of the records that are not removed. */
    long liveBytes() {
        return bytes() - (long) slots.count() * TableFormat.BLOCK_OVERHEAD_BYTES - removedBytes;
    }

    long overheadBytes() {
        return (long) slots.count() * TableFormat.BLOCK_OVERHEAD_BYTES + indexBytes;
    }

    long liveOverheadBytes() {
        return removedBytes == 0
                ? overheadBytes()
                : overheadBytes() * (slots.count() - removed.cardinality()) / slots.count();
    }

    /** The slot of a record that is not removed, or -1. */
    int find(Revision revision) {
        int slot = slots.ceiling(revision);
        return slot < slots.count() && slots.compare(slot, revision) == 0 && !removed.get(slot) ? slot : -1;
    }

    /** Its key and value. */
    int recordBytes(int slot) {
        return slots.begin(slot + 1) - slots.begin(slot) - TableFormat.BLOCK_OVERHEAD_BYTES;
    }

    /** @param more slots that are not removed yet */
    Table without(BitSet more) {
        long bytes = removedBytes;
        for (int slot = more.nextSetBit(0); slot >= 0; slot = more.nextSetBit(slot + 1)) {
            bytes += recordBytes(slot);
        }
        BitSet all = new BitSet();
        all.or(removed);
        all.or(more);
        return new Table(file, slots, entries, indexBytes, all, bytes);
    }

    Row row(int slot) throws IOException {
        int length = slots.begin(slot + 1) - slots.begin(slot);
        return row(slot, file.read(slots.begin(slot), length, new byte[length]), slots.begin(slot), true);
    }

    /** @param offset where {@code blocks} begin in the file */
    private Row row(int slot, byte[] blocks, int offset, boolean shares) throws IOException {
        Row row = TableFormat.row(blocks, slots.begin(slot) - offset, slots.begin(slot + 1) - offset, shares);
        if (row == null || slots.compare(slot, row.revision()) != 0) {
            throw file.damaged("bad block at byte " + slots.begin(slot) + ", revision "
                    + slots.revision(slot).main());
        }
        return row;
    }

    /** Adds the live rows from slot {@code from} on, as far as one read reaches. Returns the slot to go on from. */
    int rows(int from, int to, TableCursor.Buffer buffer, Collection<Row> rows) throws IOException {
        int offset = slots.begin(from);
        int end = from + 1;
        int next = removed.nextClearBit(end);
        for (; next < to && slots.begin(next + 1) - offset <= READ_BYTES; next = removed.nextClearBit(end)) {
            end = next + 1;
        }
        int length = slots.begin(end) - offset;
        byte[] blocks = file.read(offset, length, buffer.ofAtLeast(length));
        for (int slot = from; slot < end; slot = removed.nextClearBit(slot + 1)) {
            rows.add(row(slot, blocks, offset, false));
        }
        return next;
    }

    /** The index entries, from the start of the array. They are valid until the buffer's next use for an index. */
    byte[] index(TableCursor.Buffer buffer) throws IOException {
        return (entries == null ? readIndex(file, bytes(), buffer) : entries).bytes;
    }

    /** Adds the heads of some live records from slot {@code from} on. Returns the slot to go on from. */
    int heads(int from, int to, TableCursor.Buffer buffer, Collection<RevisionHead> heads) throws IOException {
        TableCursor.IndexPosition position = buffer.inIndex(this, from);
        byte[] index = position.entries;
        int end = Math.min(to, from + HEADS_AT_ONCE);
        while (position.slot < end) {
            int next = TableFormat.nextEntry(index, position.offset);
            if (position.slot >= from && !removed.get(position.slot)) {
                heads.add(TableFormat.head(index, position.offset, next));
            }
            position.slot++;
            position.offset = next;
        }
        return end;
    }

    /** Like {@link #heads}, for their lengths; reads no file. */
    int lengths(int from, int to, Collection<RowLength> lengths) {
        int end = Math.min(to, from + HEADS_AT_ONCE);
        for (int slot = from; slot < end; slot = removed.nextClearBit(slot + 1)) {
            lengths.add(new RowLength(slots.revision(slot), slots.isTombstone(slot), recordBytes(slot)));
        }
        return end;
    }

    /** Visits the live records before {@code to}; reads no file. */
    void checksums(Revision from, Revision to, ChecksumVisitor visitor) {
        int end = slots.ceiling(to);
        for (int slot = slots.ceiling(from); slot < end; slot++) {
            checksum(slot, visitor);
        }
    }

    /** A method of its own, because a start would interpret most of the loop before that is compiled. */
    private void checksum(int slot, ChecksumVisitor visitor) {
        if (!removed.get(slot)) {
            visitor.visit(
                    slots.main(slot),
                    slots.sub(slot),
                    slots.isTombstone(slot),
                    slots.checksum(slot),
                    recordBytes(slot));
        }
    }
}
