package dev.akkad.lease;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * The existing leases and their attached keys: replicated state, identical on every member, without any timing.
 *
 * <p>One thread writes; any may call {@link #find}, {@link #size}, {@link #all} and {@link #keys}.
 */
public final class Leases {
    /** Longest TTL that may be granted, in seconds. */
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;

    private record Holder(Lease lease, ConcurrentSkipListSet<Bytes> keys, long startIndex) {}

    private final ConcurrentNavigableMap<Long, Holder> holders = new ConcurrentSkipListMap<>();
    /** Never iterated, so its order cannot affect determinism. */
    private final Map<Bytes, Long> leaseOfKey = new HashMap<>();

    public void grant(Lease lease) {
        grant(lease, 0);
    }

    /** @param index of the entry that grants it */
    public void grant(Lease lease, long index) {
        Holder before = holders.put(lease.id(), new Holder(lease, new ConcurrentSkipListSet<>(), index));
        Checks.check(before == null, "lease %d granted twice", lease.id());
    }

    /** Changes the TTL of a lease, which keeps its keys. */
    public void replace(Lease lease) {
        Holder holder = holder(lease.id());
        holders.put(lease.id(), new Holder(lease, holder.keys(), holder.startIndex()));
    }

    /** Records that the entry at {@code index} reports a renewal. */
    public void renewed(long id, long index) {
        holders.computeIfPresent(id, (same, holder) -> new Holder(holder.lease(), holder.keys(), index));
    }

    /** Whether a lease exists and no entry after {@code index} has granted or renewed it. */
    public boolean isUnchangedSince(long id, long index) {
        Holder holder = holders.get(id);
        return holder != null && holder.startIndex() <= index;
    }

    /** Forgets a lease; its keys must have been detached. */
    public void revoke(long id) {
        Checks.check(holder(id).keys().isEmpty(), "lease %d revoked while it holds keys", id);
        holders.remove(id);
    }

    /** Attaches {@code key} to {@code lease} (0 = none), detaching it from its previous lease. */
    public void attach(Bytes key, long lease) {
        if (lease == 0) {
            detach(key);
            return;
        }
        Long before = leaseOfKey.put(key, lease);
        if (before != null && before == lease) {
            return;
        }
        if (before != null) {
            holder(before).keys().remove(key);
        }
        holder(lease).keys().add(key);
    }

    /**
     * Like {@link #attach}, for versions loaded from the store, oldest first. An old version may refer to a lease that
     * has since been revoked; its tombstone follows later.
     */
    public void restore(Bytes key, long lease) {
        attach(key, lease != 0 && contains(lease) ? lease : 0);
    }

    public void detach(Bytes key) {
        if (leaseOfKey.isEmpty()) {
            return;
        }
        Long before = leaseOfKey.remove(key);
        if (before != null) {
            holder(before).keys().remove(key);
        }
    }

    /** The lease that {@code key} is attached to, 0 = none. Writer thread only. */
    public long leaseOf(Bytes key) {
        return leaseOfKey.getOrDefault(key, 0L);
    }

    public int size() {
        return holders.size();
    }

    public boolean contains(long id) {
        return holders.containsKey(id);
    }

    public @Nullable Lease find(long id) {
        Holder holder = holders.get(id);
        return holder == null ? null : holder.lease();
    }

    /** All leases by ascending id. */
    public List<Lease> all() {
        List<Lease> all = new ArrayList<>();
        holders.values().forEach(holder -> all.add(holder.lease()));
        return all;
    }

    /** Their ids without a copy; it changes with the leases. */
    public Set<Long> idsView() {
        return Collections.unmodifiableSet(holders.keySet());
    }

    /** The keys attached to a lease, in key order; empty for an unknown lease. */
    public List<Bytes> keys(long id) {
        Holder holder = holders.get(id);
        return holder == null ? List.of() : List.copyOf(holder.keys());
    }

    /** The same without a copy; it changes with the lease. */
    public Set<Bytes> keysView(long id) {
        Holder holder = holders.get(id);
        return holder == null ? Set.of() : Collections.unmodifiableSet(holder.keys());
    }

    private Holder holder(long id) {
        Holder holder = holders.get(id);
        if (holder == null) {
            throw new AssertionError("lease " + id + " does not exist");
        }
        return holder;
    }
}
