package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Merges the leaves of an {@link IndexCache} with the keys that were written since, and leaves out the puts that
 * compactions have removed. A leaf that neither affects is taken as it is.
 */
final class CachedLeaves {
    private final IndexCacheStorage.Reader in;
    private final CachedRecords records;
    private final long revision;
    private final UnsettledKeys unsettled;
    private final KeyLeaves merged;

    /** While a leaf is {@link #open}, its next put. */
    private final KeyPiece head = new KeyPiece();

    private PackedKeys.@Nullable Cursor open;
    private boolean isAtEnd;
    private long removedFingerprints;

    CachedLeaves(IndexCacheStorage.Reader in, CachedRecords records, UnsettledKeys unsettled, KeyLeaves merged) {
        this.in = in;
        this.records = records;
        this.revision = records.extent().revision();
        this.unsettled = unsettled;
        this.merged = merged;
    }

    /** Takes what followed the cache, once for each key and in key order. */
    void add(KeyPiece newer) {
        passBelow(newer);
        if (open != null && head.compareKeys(newer) == 0) {
            KeyHistory history = head.history(unsettled);
            KeyHistory rest = newer.history(unsettled);
            if (rest.firstMain() <= revision || !history.extend(rest)) {
                throw new IndexCacheException("revision " + rest.firstMain() + " does not follow from it");
            }
            newer.setHistory(history, unsettled);
            advance(open);
        }
        merged.add(newer);
    }

    /** The leaves came from memory and the records from disk, so a fault of the index does not outlive its process. */
    void finish() {
        passBelow(null);
        if (IndexCacheFormat.decodeSum(in.next()) - removedFingerprints != records.fingerprints()) {
            throw new IndexCacheException("its keys differ from the store's");
        }
    }

    /** @param limit null = none */
    private void passBelow(@Nullable KeyPiece limit) {
        while (!isAtEnd) {
            if (open == null) {
                readLeaf(limit);
            } else if (limit == null || head.compareKeys(limit) < 0) {
                merged.add(head);
                advance(open);
            } else {
                return;
            }
        }
    }

    private void readLeaf(@Nullable KeyPiece limit) {
        byte[] block = in.next();
        isAtEnd = block.length == 0;
        if (isAtEnd) {
            return;
        }
        FilledLeaf filled = IndexCacheFormat.decodeLeaf(block, revision);
        if ((limit == null || isBelow(filled.lastKey(), limit)) && !hasRemoved(filled.leaf())) {
            merged.add(filled);
        } else {
            open = filled.leaf().cursor();
            advance(open);
        }
    }

    private static boolean isBelow(Bytes key, KeyPiece limit) {
        return Arrays.compareUnsigned(key.unsafeArray(), 0, key.length(), limit.key, 0, limit.keyLength) < 0;
    }

    private boolean hasRemoved(KeyLeaf leaf) {
        RevisionSet removed = records.removed();
        for (PackedKeys.Cursor at = leaf.cursor(); removed.size() > 0 && at.nextInto(head); ) {
            if (removed.contains(head.main, head.sub)) {
                return true;
            }
        }
        return false;
    }

    private void advance(PackedKeys.Cursor leaf) {
        while (leaf.nextInto(head)) {
            if (!records.removed().contains(head.main, head.sub)) {
                return;
            }
            removedFingerprints += IndexCacheFormat.fingerprint(head);
        }
        open = null;
    }
}
