package dev.akkad.mvcc;

import dev.akkad.base.Checks;

/**
 * Rebuilds the index in one scan of the revisions' heads, and verifies that they are consistent.
 *
 * <p>Revisions are in time order, so keys arrive in random order. They are sorted as {@link KeyRuns}, and the tree is
 * bulk-loaded at the end. A key that was changed since the last compaction will be an object anyway, and may have many
 * revisions: a hash table collects those, so that they are sorted as one piece, after the key's first put.
 */
final class KeyspaceLoader {
    /** A run of this size is sorted within the processor's cache. */
    static final long RUN_BYTES = 8 << 20;

    private final RevisionStore store;
    private final Keyspace.Compacted compacted;
    private final LoadListener loaded;
    private final Bumps bumps = new Bumps();
    private final KeyRuns runs;
    private final HistoryTable changed = new HistoryTable();
    private long revision = Keyspace.EMPTY_REVISION;
    private long liveKeys;
    private long liveBytes;

    KeyspaceLoader(RevisionStore store, Keyspace.Compacted compacted, LoadListener loaded, long runBytes) {
        this.store = store;
        this.compacted = compacted;
        this.loaded = loaded;
        this.runs = new KeyRuns(runBytes);
    }

    Keyspace load() {
        store.scanHeads(0, Long.MAX_VALUE, this::add);
        changed.drain(runs::add);
        KeyLeaves leaves = new KeyLeaves();
        runs.merge(history -> {
            count(history);
            leaves.add(history);
        });
        KeyIndex index = new KeyIndex(leaves.finish());
        long current = Math.max(revision, compacted.revision());
        return new Keyspace(store, index, bumps, current, liveKeys, liveBytes, compacted);
    }

    private void count(KeyHistory history) {
        liveKeys += history.isLive() ? 1 : 0;
        liveBytes += history.liveBytes();
    }

    private boolean add(RevisionHead head) {
        Revision at = head.revision();
        boolean tombstone = head.tombstone();
        revision = at.main();
        if (KeyValueCodec.isBlank(head.withoutValue())) {
            bumps.add(at.main());
            return true;
        }

        KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
        KeyHistory known = changed.find(kv.key());
        KeyHistory history =
                known != null ? known : KeyHistory.restored(kv.key(), at, tombstone, kv.createRevision(), kv.version());
        if (known != null) {
            known.append(at, tombstone);
        }
        if (!tombstone) {
            checkFits(history.newest(), kv, at);
        }
        history.resize(tombstone ? 0 : head.length());
        loaded.loaded(history.key(), kv.lease());

        if (known == null) {
            // Only such a revision is sure to follow another. A wrong guess costs time, as the pieces are joined
            // anyway.
            boolean isChange = tombstone || kv.version() > 1 && at.main() > compacted.finishedRevision();
            if (isChange) {
                changed.add(history);
            } else {
                runs.add(history);
            }
        }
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
