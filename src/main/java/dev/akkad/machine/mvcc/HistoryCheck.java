package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.util.HashMap;
import java.util.Map;

/**
 * Verifies, like {@link KeyspaceLoader} but in bounded memory, that each version of a key follows from the previous
 * one. It partitions the keys and scans the store once per partition.
 */
public final class HistoryCheck {
    private static final int KEY_OVERHEAD_BYTES = 128;
    private static final int PARTITIONS_MAX = 1 << 10;
    private static final Last DELETED = new Last(0, 0);

    private record Last(long createRevision, long version) {}

    private final Map<Bytes, Last> last = new HashMap<>();
    private final int partition;
    private final int partitions;
    private long bytesLeft;

    private HistoryCheck(int partition, int partitions, long bytesMax) {
        this.partition = partition;
        this.partitions = partitions;
        this.bytesLeft = partitions < PARTITIONS_MAX ? bytesMax : Long.MAX_VALUE;
    }

    /** @throws AssertionError if a member would fail to open this store */
    public static void run(RevisionStore store, long bytesMax) {
        run(store, 0, 1, bytesMax);
    }

    private static void run(RevisionStore store, int partition, int partitions, long bytesMax) {
        if (!new HistoryCheck(partition, partitions, bytesMax).fitsIntoMemory(store)) {
            run(store, partition, 2 * partitions, bytesMax);
            run(store, partition + partitions, 2 * partitions, bytesMax);
        }
    }

    private boolean fitsIntoMemory(RevisionStore store) {
        store.scanHeads(0, Long.MAX_VALUE, this::add);
        return bytesLeft >= 0;
    }

    private boolean add(RevisionHead head) {
        Revision at = head.revision();
        boolean tombstone = head.tombstone();
        if (KeyValueCodec.isBlank(head.withoutValue())) {
            return true;
        }
        KeyValue kv = KeyValueCodec.decodeWithoutValue(head.withoutValue());
        // Partition by the upper bits of a multiplicative hash, because the map uses the lower bits.
        if ((kv.key().hashCode() * 0x9E3779B9 >>> 22) % partitions != partition) {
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
