package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Computes etcd's HashKV from the checksums of the revisions; it reads no value. Up to the compact revision only
 * visible puts count, because the rest may already be deleted; after it, every revision. Any thread may call it.
 */
final class KeyspaceHasher {
    private static final Bytes BUCKET = Bytes.utf8("key");

    private final KeyIndex index;
    private final Bumps bumps;
    private final RevisionStore store;
    private volatile HashSegments ofLastCompaction = HashSegments.NONE;

    KeyspaceHasher(KeyIndex index, Bumps bumps, RevisionStore store) {
        this.index = index;
        this.bumps = bumps;
        this.store = store;
    }

    /** @return null when {@code revision} is compacted, or became so during the call */
    @Nullable
    KeyspaceHash hash(Keyspace keyspace, long revision) {
        while (true) {
            long compacted = keyspace.compactRevision();
            if (compacted > revision && revision > 0) {
                return null;
            }
            // As in etcd: if no key survives the revision, everything that compaction has kept is hashed.
            long seenAt = anySurvives(keyspace, revision) ? revision : compacted;
            HashSegments segments = ofLastCompaction.next(index, bumps, store, Math.min(compacted, revision), seenAt);
            KeyspaceHash hash = join(segments, compacted, revision);
            if (keyspace.compactRevision() == compacted) {
                return hash;
            }
        }
    }

    /**
     * The hash recorded for a compaction, over the history since the previous compaction. This compaction must not have
     * deleted anything yet; pending deletions of the previous one do not matter.
     */
    KeyspaceHash hashOfCompaction(Keyspace keyspace, long previous, long revision) {
        // A tombstone at exactly the compacted revision is kept, so it counts as visible.
        boolean isAnyKept = anySurvives(keyspace, revision) || isAnyDeletedAt(revision);
        HashSegments segments = ofLastCompaction.next(index, bumps, store, previous, isAnyKept ? revision : previous);
        ofLastCompaction = segments;
        return join(segments, previous, revision);
    }

    private boolean anySurvives(Keyspace keyspace, long revision) {
        return keyspace.anySurvives(revision) || bumps.countUpTo(revision) > 0;
    }

    private boolean isAnyDeletedAt(long revision) {
        boolean[] found = new boolean[1];
        store.scanChecksums(revision, revision + 1, (main, sub, tombstone, checksum, length) -> found[0] |= tombstone);
        return found[0];
    }

    private KeyspaceHash join(HashSegments upToCompacted, long compacted, long revision) {
        JoinedCrc crc = new JoinedCrc();
        crc.add(BUCKET);
        upToCompacted.addTo(crc);
        if (compacted < revision) {
            store.scanChecksums(compacted + 1, revision + 1, crc::addRevision);
        }
        return new KeyspaceHash(crc.value(), compacted, revision);
    }
}
