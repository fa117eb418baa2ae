package dev.akkad.machine.mvcc;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stored copy of the index as of one compaction, so that a start has to sort only the revisions after it.
 *
 * <p>The store alone is the truth. The cache lists the records that it was made from, and a start compares that list
 * with the store ({@link CachedRecords}) and with the cached keys ({@link CachedLeaves}). A cache that is damaged, or
 * belongs to another history, is therefore ignored, and writing one needs no order with the store's commits.
 *
 * <p>This class decides when to write one. After the start, one background thread uses it.
 */
public final class IndexCache {
    /** Fewer keys are sorted while the rest of a member starts. */
    public static final int KEYS_MIN = 100_000;

    /** What a cache was made from: all the store's records up to a revision. */
    record Extent(long revision, long records) {
        static final Extent NONE = new Extent(0, 0);
    }

    /** What the cache needs after a compaction. */
    public enum Need {
        NOTHING,
        /** It is still useful, but may name keys that are gone. */
        REWRITE_LATER,
        REWRITE,
        DELETE
    }

    private final RevisionStore store;
    private final KeyIndex index;
    private Extent extent = Extent.NONE;
    private @Nullable String refusal;

    IndexCache(RevisionStore store, KeyIndex index) {
        this.store = store;
        this.index = index;
    }

    void holds(Extent stored) {
        extent = stored;
    }

    void refused(Throwable reason) {
        refusal = reason instanceof IndexCacheException ? reason.getMessage() : reason.toString();
    }

    /** The revision of the cache that was loaded or written last; 0 = none. */
    public long revision() {
        return extent.revision();
    }

    /** Why the start ignored the cache that it found. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    /**
     * A rewrite visits all keys, so it waits until a quarter of them are overwritten. An overwrite is two changes: it
     * removes a record and adds one.
     *
     * @param compacted the revision of a finished compaction
     */
    public Need needAt(long compacted) {
        if (store.indexCacheStorage().isEmpty() || index.size() < KEYS_MIN) {
            return Need.DELETE;
        }
        long kept = countRecords(0, extent.revision());
        long added = countRecords(extent.revision(), compacted);
        long changes = extent.records() - kept + added;
        if (changes == 0) {
            return extent.equals(Extent.NONE) ? Need.DELETE : Need.NOTHING;
        }
        return 2 * changes >= kept + added ? Need.REWRITE : Need.REWRITE_LATER;
    }

    private long countRecords(long after, long upTo) {
        long[] count = {0};
        store.scanChecksums(after + 1, upTo + 1, (main, sub, tombstone, checksum, length) -> count[0]++);
        return count[0];
    }

    /** @param compacted the revision of a finished compaction */
    public IndexCacheWriter rewrite(long compacted) {
        return new IndexCacheWriter(store, index, compacted, this::holds);
    }

    public void delete() {
        extent = Extent.NONE;
        store.indexCacheStorage().ifPresent(IndexCacheStorage::delete);
    }
}
