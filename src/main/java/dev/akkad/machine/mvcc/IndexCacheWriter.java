package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link IndexCache} in steps, as a reader of the keyspace. A finished compaction has left exactly one put
 * of each key that exists at its revision, so the store's records and the index agree up to there.
 *
 * <p>A later compaction may overtake it. The records are listed first, so that a key which then leaves the index is
 * among those that a start finds removed. Only a compaction that stays on one key all that time spoils the cache.
 */
public final class IndexCacheWriter implements AutoCloseable {
    /** What a record or a key costs beside its name. */
    private static final int ENTRY_BYTES = 64;

    private final RevisionStore store;
    private final KeyIndex index;
    private final IndexCacheFormat.Header header;
    private final Consumer<IndexCache.Extent> onCommit;
    private final IndexCacheStorage.Writer out;
    private final KeyLeaves leaves;
    private final KeyPiece put = new KeyPiece();

    private IndexCacheFormat.Records block = new IndexCacheFormat.Records();
    private long listedMain;
    private long records;

    /** Null while the records are being listed. */
    private @Nullable Bytes nextKey;

    private long fingerprints;
    private long budget;

    IndexCacheWriter(RevisionStore store, KeyIndex index, long revision, Consumer<IndexCache.Extent> onCommit) {
        this.store = store;
        this.index = index;
        this.header = new IndexCacheFormat.Header(revision, index.size());
        this.onCommit = onCommit;
        this.out = store.indexCacheStorage().orElseThrow().create();
        this.leaves = new KeyLeaves(new UnsettledKeys(), leaf -> out.add(IndexCacheFormat.encodeLeaf(leaf)));
    }

    /** Visits about this many bytes of records or keys, at least 1. Returns false once the cache is committed. */
    public boolean step(long bytes) {
        budget = bytes;
        if (nextKey == null) {
            listRecords();
            return true;
        }
        if (!index.within(new KeyRange(nextKey, KeyRange.OPEN_END), this::addKey)) {
            return true;
        }
        leaves.flush();
        out.add(IndexCacheFormat.END);
        out.add(IndexCacheFormat.encodeSum(fingerprints));
        out.commit();
        onCommit.accept(new IndexCache.Extent(header.revision(), records));
        return false;
    }

    private void listRecords() {
        if (records == 0) {
            out.add(header.encode());
        }
        store.scanHeads(listedMain + 1, header.revision() + 1, this::addRecord);
        if (budget > 0) {
            flushRecords();
            out.add(IndexCacheFormat.END);
            nextKey = Bytes.of(0);
        }
    }

    private boolean addRecord(RevisionHead head) {
        if (budget <= 0 && head.revision().main() > listedMain) {
            return false;
        }
        budget -= ENTRY_BYTES + head.withoutValue().length();
        listedMain = head.revision().main();
        records++;
        if (head.isPut()) {
            KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
            put.set(new KeyVersion(kv.key(), head.revision(), kv.createRevision(), kv.version()), head.length());
            block.add(head, IndexCacheFormat.fingerprint(put), kv.lease() != 0);
        } else {
            block.add(head, 0, true);
        }
        if (block.isFull()) {
            flushRecords();
        }
        return true;
    }

    private void flushRecords() {
        if (block.count() > 0) {
            out.add(block.encode());
            block = new IndexCacheFormat.Records();
        }
    }

    private boolean addKey(KeyHistory history) {
        if (budget <= 0) {
            nextKey = history.key();
            return false;
        }
        budget -= ENTRY_BYTES + history.keyBytes().length;
        KeyVersion version = history.versionAt(header.revision());
        if (version != null) {
            int size = history.sizeOfSinglePut();
            put.set(version, size > 0 ? size : RevisionCodec.LENGTH + store.length(version.revision()));
            fingerprints += IndexCacheFormat.fingerprint(put);
            leaves.add(put);
        }
        return true;
    }

    @Override
    public void close() {
        out.close();
    }
}
