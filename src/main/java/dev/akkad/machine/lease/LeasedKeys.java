package dev.akkad.machine.lease;

import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Which lease each key is attached to, and which keys each lease has. One thread writes, any thread reads. */
final class LeasedKeys {

    private final PackedKeyMap leaseOfKey = new PackedKeyMap();

    /** Each key after its lease's id, so that the keys of a lease are neighbours. */
    private final PackedKeyMap byLease = new PackedKeyMap();

    // Writer thread only.
    private long count;
    private long heapBytes;

    /** Returns the lease that the key had. In both places, 0 = none. */
    long attach(Bytes key, long lease) {
        long before = count == 0 && lease == 0 ? 0 : leaseOfKey.put(key, lease);
        if (before == lease) {
            return before;
        }
        if (before != 0) {
            byLease.put(joined(before, key), 0);
            count--;
        }
        if (lease != 0) {
            byLease.put(joined(lease, key), 1);
            count++;
        }
        heapBytes = leaseOfKey.heapBytes() + byLease.heapBytes();
        return before;
    }

    long leaseOf(Bytes key) {
        return leaseOfKey.get(key);
    }

    /** In key order. It finds every key that stays attached, whatever happens to the others meanwhile. */
    Iterator<Bytes> keysOf(long lease) {
        Bytes prefix = joined(lease, Bytes.EMPTY);
        return Stream.iterate(
                        byLease.someKeys(prefix, prefix),
                        some -> !some.isEmpty(),
                        some -> byLease.someKeys(
                                prefix, some.get(some.size() - 1).successor()))
                .flatMap(List::stream)
                .map(key -> key.copyOfRange(Long.BYTES, key.length()))
                .iterator();
    }

    long count() {
        return count;
    }

    long heapBytes() {
        return heapBytes;
    }

    private static Bytes joined(long lease, Bytes key) {
        byte[] joined = Arrays.copyOf(Lease.keyOf(lease).unsafeArray(), Long.BYTES + key.length());
        key.copyTo(joined, Long.BYTES);
        return Bytes.wrap(joined);
    }
}
