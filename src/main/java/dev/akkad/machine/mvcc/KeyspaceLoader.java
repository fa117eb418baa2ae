package dev.akkad.machine.mvcc;

import dev.akkad.base.Checks;
import dev.akkad.base.HeapTooSmallException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the index in one scan of the revisions' heads, and verifies that they are consistent.
 *
 * <p>Revisions are in time order, so keys arrive in random order. They are sorted as {@link KeyRuns}, and the tree is
 * bulk-loaded at the end. A key that was overwritten since the last compaction will be an object anyway, and may have
 * many revisions: a hash table collects those, so that they are sorted as one piece, after the key's first put.
 *
 * <p>Runs take more memory than the tree, because each repeats keys and prefixes. So they are merged early whenever
 * they have used half of the room that was left.
 *
 * <p>With an {@link IndexCache}, only the revisions after it are scanned and sorted.
 */
final class KeyspaceLoader {
    /** A run of this size is sorted within the processor's cache. */
    static final long RUN_BYTES = 8 << 20;

    private final RevisionStore store;
    private final Keyspace.Compacted compacted;
    private final LoadListener loaded;
    private final LongSupplier room;
    private final Bumps bumps = new Bumps();
    private final UnsettledKeys unsettled = new UnsettledKeys();
    private final KeyRuns runs;
    private final HistoryTable changed = new HistoryTable();
    private final KeyPiece put = new KeyPiece();
    private final LeafLevel filled = new LeafLevel();
    private final KeyLeaves leaves = new KeyLeaves(unsettled, this::addLeaf);
    private long changedBytes;
    private long consolidatedBytes;
    private long revision = Keyspace.EMPTY_REVISION;

    private KeyspaceLoader(
            RevisionStore store, Keyspace.Compacted compacted, LoadListener loaded, LongSupplier room, long runBytes) {
        this.store = store;
        this.compacted = compacted;
        this.loaded = loaded;
        this.room = room;
        this.runs = new KeyRuns(runBytes, unsettled);
    }

    static Keyspace load(
            RevisionStore store, Keyspace.Compacted compacted, LoadListener loaded, LongSupplier room, long runBytes) {
        Throwable refusal = null;
        try (IndexCacheStorage.Reader cache =
                store.indexCacheStorage().map(IndexCacheStorage::open).orElse(null)) {
            if (cache != null) {
                return new KeyspaceLoader(store, compacted, loaded, room, runBytes).fromCache(cache);
            }
        } catch (RuntimeException | AssertionError e) {
            refusal = e; // no cache may prevent a start, and a fault of the store comes again below
        }
        Keyspace keyspace = new KeyspaceLoader(store, compacted, loaded, room, runBytes).fromStore();
        if (refusal != null) {
            keyspace.indexCache().refused(refusal);
        }
        return keyspace;
    }

    private Keyspace fromStore() {
        sortFrom(0, leaves::add);
        return build();
    }

    private Keyspace fromCache(IndexCacheStorage.Reader cache) {
        CachedRecords records = new CachedRecords(cache, store, this::addCached);
        revision = Math.max(revision, records.lastMain());
        CachedLeaves cached = new CachedLeaves(cache, records, unsettled, leaves);
        sortFrom(records.extent().revision() + 1, cached::add);
        cached.finish();
        Keyspace keyspace = build();
        keyspace.indexCache().holds(records.extent());
        return keyspace;
    }

    private void sortFrom(long main, Consumer<KeyPiece> sink) {
        store.scanHeads(main, Long.MAX_VALUE, this::add);
        drainChanged();
        runs.merge(sink);
    }

    private void drainChanged() {
        changed.drain(history -> runs.add(KeyPiece.of(history, unsettled)));
        changedBytes = 0;
    }

    private void addLeaf(FilledLeaf leaf) {
        filled.add(leaf);
        requireRoom();
    }

    private long heapBytes() {
        return changedBytes + runs.heapBytes() + unsettled.heapBytes() + unsettled.slackBytes() + filled.heapBytes();
    }

    private void requireRoom() {
        if (heapBytes() > room.getAsLong()) {
            throw new HeapTooSmallException(heapBytes(), "");
        }
    }

    private void consolidateIfDue() {
        long roomBytes = room.getAsLong();
        if (heapBytes() - consolidatedBytes > Math.max(roomBytes / 32, (roomBytes - consolidatedBytes) / 2)
                || consolidatedBytes > roomBytes) {
            drainChanged();
            runs.consolidate(this::requireRoom);
            consolidatedBytes = heapBytes();
        }
    }

    private Keyspace build() {
        leaves.flush();

        long current = Math.max(revision, compacted.revision());
        KeyIndex index = new KeyIndex(filled, unsettled);
        return new Keyspace(store, index, bumps, current, filled.liveKeys(), filled.liveBytes(), compacted);
    }

    /** A put is in a cached leaf already, except for its lease. */
    private void addCached(RevisionHead head) {
        if (head.isPut()) {
            KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
            loaded.loaded(kv.key(), kv.lease());
            requireRoom();
        } else {
            add(head);
        }
    }

    private boolean add(RevisionHead head) {
        Revision at = head.revision();
        revision = at.main();
        if (KeyValueCodec.isBlank(head.withoutValue())) {
            bumps.add(at.main());
            return true;
        }

        KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
        KeyHistory known = changed.find(kv.key());
        // Only such a revision is sure to follow another. A wrong guess costs time, as the pieces are joined anyway.
        boolean isChange = kv.version() > 1 && at.main() > compacted.finishedRevision();
        if (known != null || isChange) {
            addChange(head, kv, known);
        } else if (head.tombstone()) {
            runs.add(KeyPiece.ofPackable(KeyHistory.restored(kv.key(), at, true, 0, 0)));
        } else {
            addPut(head, kv);
        }
        loaded.loaded(kv.key(), kv.lease());
        consolidateIfDue();
        return true;
    }

    private void addPut(RevisionHead head, KeyValue kv) {
        Revision at = head.revision();
        // The first version of a key was created by this put. Of a later one, the rest may be compacted.
        long create = kv.version() > 1 ? kv.createRevision() : at.main();
        KeyVersion version = new KeyVersion(kv.key(), at, create, Math.max(1, kv.version()));
        checkFits(version, kv, at);
        put.set(version, head.length());
        runs.add(put);
    }

    private void addChange(RevisionHead head, KeyValue kv, @Nullable KeyHistory known) {
        KeyHistory history = known;
        if (history == null) {
            history =
                    KeyHistory.restored(kv.key(), head.revision(), head.tombstone(), kv.createRevision(), kv.version());
            changed.add(history);
            changedBytes += HistoryTable.ENTRY_BYTES;
        } else {
            changedBytes -= history.heapBytes();
            history.append(head.revision(), head.tombstone());
        }
        changedBytes += history.heapBytes();
        if (!head.tombstone()) {
            checkFits(history.newest(), kv, head.revision());
        }
        history.resize(head.tombstone() ? 0 : head.length());
    }

    /** If a version does not follow from its predecessors, some of them are missing. */
    private static void checkFits(KeyVersion derived, KeyValue stored, Revision at) {
        boolean fits = stored.modRevision() == at.main()
                && stored.createRevision() == derived.createRevision()
                && stored.version() == derived.version();
        if (!fits) {
            throw Checks.violation("stored %s at %s does not follow %s", stored, at, derived);
        }
    }
}
