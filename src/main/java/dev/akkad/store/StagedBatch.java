package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.Revision;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * Records between two applied indexes, in the order in which they were staged.
 *
 * @param number sequence number, to detect a batch written out of order
 * @param bytes memory that the batch holds until it is durable
 * @param liveBytes change of the live bytes, without those of removed revisions
 */
record StagedBatch(long number, long index, long term, List<Staged> records, long bytes, long liveBytes) {
    /** A table adds about as much to a record as memory does; a removal takes a few bytes of the catalog. */
    long diskBytes() {
        return records.stream()
                .mapToLong(record -> record.value() == null ? 4 : record.heldBytes())
                .sum();
    }

    Tables.Batch forTables() {
        Tables.Batch batch = new Tables.Batch(index, term, new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        for (Staged record : records) {
            Row row = record.row();
            Revision revision = record.revision();
            if (row != null) {
                batch.rows().add(row);
            } else if (revision != null) {
                batch.removed().add(revision);
            } else {
                batch.buckets().put(Bytes.wrap(record.key()), record.value());
            }
        }
        return batch;
    }
}
