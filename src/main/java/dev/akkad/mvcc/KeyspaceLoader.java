package dev.akkad.mvcc;

import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.List;

/**
 * Rebuilds the index in one scan of the revisions' heads, and verifies that they are consistent.
 *
 * <p>Revisions are in time order, so keys arrive in random order. A hash table finds their histories five times faster
 * than the tree, which is bulk-loaded at the end. From time to time the single puts leave the table, as one of {@link
 * KeyRuns}.
 */
final class KeyspaceLoader {
    /** The heap that new keys may take as objects before they are packed. */
    static final long RUN_BYTES = 48 << 20;

    private static final int HISTORY_BYTES = 128;

    private final RevisionStore store;
    private final LoadListener loaded;
    private final Bumps bumps = new Bumps();
    private final long runBytes;
    private final KeyRuns runs = new KeyRuns();
    private HistoryTable histories = new HistoryTable();
    private long revision = Keyspace.EMPTY_REVISION;
    private long bytesUntilRun;
    private long liveKeys;
    private long liveBytes;

    KeyspaceLoader(RevisionStore store, LoadListener loaded, long runBytes) {
        this.runBytes = runBytes;
        this.bytesUntilRun = runBytes;
        this.store = store;
        this.loaded = loaded;
    }

    Keyspace load(Keyspace.Compacted compacted) {
        store.scanHeads(0, Long.MAX_VALUE, this::add);
        KeyLeaves leaves = new KeyLeaves();
        runs.merge(takeHistories(), history -> {
            count(history);
            leaves.add(history);
        });
        KeyIndex index = new KeyIndex(leaves.finish());
        long current = Math.max(revision, compacted.revision());
        return new Keyspace(store, index, bumps, current, liveKeys, liveBytes, compacted);
    }

    /** Longer histories stay objects anyway, and in a run they would be objects once for each run. */
    private void packSinglePuts() {
        List<KeyHistory> singles = new ArrayList<>();
        long stayed = 0;
        for (KeyHistory history : takeHistories()) {
            if (history.isSinglePut()) {
                singles.add(history);
            } else {
                histories.add(history);
                stayed++;
            }
        }
        runs.add(singles.toArray(KeyHistory[]::new));
        // Those that stay are copied each time, which must not become quadratic.
        bytesUntilRun = Math.max(runBytes, stayed * HISTORY_BYTES / 4);
    }

    private KeyHistory[] takeHistories() {
        KeyHistory[] all = histories.toArray();
        histories = new HistoryTable();
        return all;
    }

    private void count(KeyHistory history) {
        liveKeys += history.isLive() ? 1 : 0;
        liveBytes += history.liveBytes();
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
            bytesUntilRun -= HISTORY_BYTES + kv.key().length();
        } else {
            history.append(at, tombstone);
        }
        if (!tombstone) {
            checkFits(history.newest(), kv, at);
        }
        history.resize(tombstone ? 0 : head.length());
        loaded.loaded(history.key(), kv.lease());
        if (bytesUntilRun <= 0) {
            packSinglePuts();
        }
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
