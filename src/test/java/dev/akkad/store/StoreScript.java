package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Batches whose contents follow from their applied index, so that a store can be checked from that index alone. Most
 * revisions are deleted a few batches later: some tables lose all their records, others keep a few.
 *
 * @param valueBytes the size of a revision's value
 * @param leaseBytes the size of the bucket record that each batch replaces
 */
public record StoreScript(int valueBytes, int leaseBytes) {
    private static final int DELETED_AFTER = 4;
    private static final int LEASES = 3;

    private record Row(Revision revision, boolean tombstone, Bytes value) {}

    /** Stages the next batch. */
    void stage(CheckpointStore store) {
        long index = store.appliedIndex() + 1;
        rows(index).forEach(row -> store.putRevision(row.revision, row.tombstone, row.value));
        long old = index - DELETED_AFTER;
        if (old > 0 && !isKept(old)) {
            rows(old).forEach(row -> store.deleteRevision(row.revision, row.tombstone));
        }
        store.put(Bucket.LEASE, Bytes.utf8("lease" + index % LEASES), OpenDirectory.payload(-index, leaseBytes));
        store.delete(Bucket.LEASE, Bytes.utf8("lease" + (index + 1) % LEASES));
        store.applied(index, index);
    }

    public void write(CheckpointStore store, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            stage(store);
            store.write(store.seal());
        }
    }

    private static boolean isKept(long index) {
        return index % 16 == 1 || index % 16 == 4;
    }

    private List<Row> rows(long index) {
        Bytes key = Bytes.utf8("key" + index);
        KeyValue kv = new KeyValue(key, index, index, 1, OpenDirectory.payload(index, valueBytes), 0);
        return List.of(
                new Row(new Revision(index, 0), false, KeyValueCodec.encode(kv)),
                new Row(new Revision(index, 1), true, KeyValueCodec.encodeTombstone(key)));
    }

    /** Asserts by scan, get, heads and checksums that the store is exactly at its applied index, which it returns. */
    public long check(CheckpointStore store) {
        long index = store.appliedIndex();
        List<Row> expected = LongStream.rangeClosed(1, index)
                .filter(main -> isKept(main) || main + DELETED_AFTER > index)
                .mapToObj(this::rows)
                .flatMap(List::stream)
                .toList();
        List<Row> rows = new ArrayList<>();
        store.scanRevisions(0, Long.MAX_VALUE, (at, tombstone, value) -> rows.add(new Row(at, tombstone, value)));
        assertThat(rows)
                .extracting(Row::revision)
                .isEqualTo(expected.stream().map(Row::revision).toList());
        assertThat(rows.equals(expected)).as("the values at index %d", index).isTrue();
        assertThat(expected).allMatch(row -> row.tombstone || row.value.equals(store.revision(row.revision)));

        List<RevisionHead> heads = new ArrayList<>();
        store.scanHeads(0, Long.MAX_VALUE, heads::add);
        assertThat(heads)
                .isEqualTo(expected.stream()
                        .map(row -> RevisionHead.of(row.revision, row.tombstone, row.value))
                        .toList());

        ScannedChecksums.assertAreOf(heads, visitor -> store.scanChecksums(0, Long.MAX_VALUE, visitor));

        List<Bytes> leases = new ArrayList<>();
        store.scan(Bucket.LEASE, (key, value) -> leases.add(value));
        assertThat(leases)
                .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(Math.max(1, index - 1), index)
                        .mapToObj(written -> OpenDirectory.payload(-written, leaseBytes))
                        .toList());
        assertThat(List.of(store.appliedTerm(), store.durableIndex())).containsOnly(index);
        return index;
    }
}
