package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.Revision;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Refers to recent lists weakly, so that no record stays in memory for the sake of sharing. Keys may collide: records
 * are looked up by revision, so a wrong list only has none to share.
 */
final class WeakLists implements RecentLists {
    private static final int SLOTS = 256;

    private final AtomicReferenceArray<Records> lists = new AtomicReferenceArray<>(SLOTS);

    @Override
    public Records find(Bytes from) {
        return Objects.requireNonNullElse(lists.get(slot(from)), Records.NONE);
    }

    @Override
    public void add(Bytes from, Map<Revision, Bytes> records) {
        if (!records.isEmpty()) {
            var reference = new WeakReference<>(records);
            lists.set(slot(from), revision -> {
                Map<Revision, Bytes> held = reference.get();
                return held == null ? null : held.get(revision);
            });
        }
    }

    private static int slot(Bytes key) {
        return Math.floorMod(key.hashCode(), SLOTS);
    }
}
