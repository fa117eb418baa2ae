package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The result of HashKV. Equal on members with the same history, however far each has got with deleting compacted
 * revisions.
 *
 * @param hash CRC-32C as an unsigned value in an int
 * @param compactRevision the compact revision when the hash was computed
 * @param revision the last revision included
 */
public record KeyspaceHash(int hash, long compactRevision, long revision) {
    private static final byte[] BUCKET = "key".getBytes(StandardCharsets.US_ASCII);

    /** @return null when {@code revision} is compacted, or became so during the call */
    static @Nullable KeyspaceHash of(Keyspace keyspace, KeyIndex index, RevisionStore store, long revision) {
        while (true) {
            long compacted = keyspace.compactRevision();
            if (compacted > revision && revision > 0) {
                return null;
            }
            // As in etcd: if no key survives the revision, everything that compaction has kept is hashed.
            long seenAt = keyspace.anySurvives(revision) ? revision : compacted;
            KeyspaceHash hash = of(index, store, compacted, revision, seenAt);
            if (keyspace.compactRevision() == compacted) {
                return hash;
            }
        }
    }

    /**
     * The hash recorded for a compaction, over the history since the previous compaction. This compaction must not have
     * deleted anything yet; pending deletions of the previous one do not matter.
     */
    static KeyspaceHash ofCompaction(
            Keyspace keyspace, KeyIndex index, RevisionStore store, long previous, long revision) {
        // A tombstone at exactly the compacted revision is kept, so it counts as visible.
        boolean isAnyKept = keyspace.anySurvives(revision) || isAnyDeletedAt(store, revision);
        return of(index, store, previous, revision, isAnyKept ? revision : previous);
    }

    private static boolean isAnyDeletedAt(RevisionStore store, long revision) {
        boolean[] found = new boolean[1];
        store.scanRevisions(revision, revision + 1, (at, tombstone, encoded) -> {
            found[0] = tombstone;
            return !tombstone;
        });
        return found[0];
    }

    private static KeyspaceHash of(KeyIndex index, RevisionStore store, long compacted, long revision, long seenAt) {
        CRC32C crc = new CRC32C();
        crc.update(BUCKET);
        store.scanRevisions(0, Math.max(revision, 0) + 1, (at, tombstone, encoded) -> {
            if (at.main() > compacted || !tombstone && isVisible(index, at, encoded, seenAt)) {
                update(crc, RevisionCodec.encode(at, tombstone));
                update(crc, encoded);
            }
            return true;
        });
        return new KeyspaceHash((int) crc.getValue(), compacted, revision);
    }

    /** At or below the compact revision only visible versions are hashed; the others may already be deleted. */
    private static boolean isVisible(KeyIndex index, Revision at, Bytes encoded, long seenAt) {
        if (KeyValueCodec.isBlank(encoded)) {
            return true; // etcd treats it as a put of the empty key, which is never deleted
        }
        KeyHistory history =
                index.find(KeyValueCodec.decodeWithoutValue(encoded).key());
        return history != null && history.isVisible(at, seenAt);
    }

    private static void update(CRC32C crc, Bytes bytes) {
        crc.update(bytes.unsafeArray(), 0, bytes.length());
    }
}
