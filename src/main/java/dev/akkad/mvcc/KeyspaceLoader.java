package dev.akkad.mvcc;

import dev.akkad.base.Checks;

/**
 * Rebuilds the index in one scan of the revisions' heads, and verifies that they are consistent.
 *
 * <p>Revisions are in time order, so keys arrive in random order. A hash table finds their histories five times faster
 * than the tree, which is bulk-loaded at the end.
 */
final class KeyspaceLoader {
    private final RevisionStore store;
    private final LoadListener loaded;
    private final Bumps bumps = new Bumps();
    private HistoryTable histories = new HistoryTable();
    private long revision = Keyspace.EMPTY_REVISION;
    private long liveKeys;
    private long liveBytes;

    KeyspaceLoader(RevisionStore store, LoadListener loaded) {
        this.store = store;
        this.loaded = loaded;
    }

    Keyspace load(Keyspace.Compacted compacted) {
        store.scanHeads(0, Long.MAX_VALUE, this::add);
        KeyHistory[] all = histories.toArray();
        histories = new HistoryTable(); // frees memory for the tree
        long current = Math.max(revision, compacted.revision());
        return new Keyspace(store, new KeyIndex(all), bumps, current, liveKeys, liveBytes, compacted);
    }

    private boolean add(RevisionHead head) {
        Revision at = head.revision();
        boolean tombstone = head.tombstone();
        if (KeyValueCodec.isBlank(head.withoutValue())) {
            bumps.add(at.main());
            revision = at.main();
            return true;
        }
        KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
        KeyHistory history = histories.find(kv.key());
        if (history == null) {
            history = KeyHistory.restored(kv.key(), at, tombstone, kv.createRevision(), kv.version());
            histories.add(history);
            liveKeys += tombstone ? 0 : 1;
        } else {
            boolean wasLive = history.isLive();
            history.append(at, tombstone);
            liveKeys += (tombstone ? 0 : 1) - (wasLive ? 1 : 0);
        }
        if (!tombstone) {
            checkFits(history.newest(), kv, at);
        }
        liveBytes += history.resize(tombstone ? 0 : head.length());
        loaded.loaded(history.key(), kv.lease());
        revision = at.main();
        return true;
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
