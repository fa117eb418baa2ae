package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks what {@link KeyspaceLoader} checks, that each version of a key follows from the one before, in bounded memory:
 * it holds the last version of a share of the keys, and walks over the store once for each share.
 */
public final class HistoryCheck {
    private static final int KEY_OVERHEAD_BYTES = 128;
    private static final int SHARES_MAX = 1 << 10;
    private static final Last DELETED = new Last(0, 0);

    private record Last(long createRevision, long version) {}

    private final Map<Bytes, Last> last = new HashMap<>();
    private final int share;
    private final int shares;
    private long bytesLeft;

    private HistoryCheck(int share, int shares, long bytesMax) {
        this.share = share;
        this.shares = shares;
        this.bytesLeft = shares < SHARES_MAX ? bytesMax : Long.MAX_VALUE;
    }

    /** @throws AssertionError where a member would, when it opens this store */
    public static void run(RevisionStore store, long bytesMax) {
        run(store, 0, 1, bytesMax);
    }

    private static void run(RevisionStore store, int share, int shares, long bytesMax) {
        if (!new HistoryCheck(share, shares, bytesMax).fitsIntoMemory(store)) {
            run(store, share, 2 * shares, bytesMax);
            run(store, share + shares, 2 * shares, bytesMax);
        }
    }

    private boolean fitsIntoMemory(RevisionStore store) {
        store.scanRevisions(0, Long.MAX_VALUE, this::add);
        return bytesLeft >= 0;
    }

    private boolean add(Revision at, boolean tombstone, Bytes encoded) {
        if (KeyValueCodec.isBlank(encoded)) {
            return true;
        }
        KeyValue kv = KeyValueCodec.decodeWithoutValue(encoded);
        // The upper bits of a product: the map needs the lower ones of the hash.
        if ((kv.key().hashCode() * 0x9E3779B9 >>> 22) % shares != share) {
            return true;
        }
        Last now = tombstone ? DELETED : new Last(kv.createRevision(), kv.version());
        Last before = last.put(kv.key(), now);
        if (before == null) {
            bytesLeft -= KEY_OVERHEAD_BYTES + kv.key().length();
        } else if (!tombstone) {
            Last derived = new Last(before.equals(DELETED) ? at.main() : before.createRevision(), before.version() + 1);
            Checks.check(now.equals(derived), "stored %s at %s does not follow %s", kv, at, before);
        }
        return bytesLeft >= 0;
    }
}
