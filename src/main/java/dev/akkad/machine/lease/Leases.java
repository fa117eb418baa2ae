package dev.akkad.machine.lease;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The existing leases and their attached keys: replicated state, identical on every member, without any timing.
 *
 * <p>One thread writes; any may call {@link #find}, {@link #size}, {@link #all} and {@link #keys}.
 */
public final class Leases {
    /** Longest TTL that may be granted, in seconds. */
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /** @param name of the client that was granted these leases; empty for those whose owner is not known */
    public record Owner(String name, long leases) {}

    private record Holder(Lease lease, AtomicInteger keys, long startIndex, String owner) {}

    private final ConcurrentNavigableMap<Long, Holder> holders = new ConcurrentSkipListMap<>();
    private final Map<String, Owner> owners = new ConcurrentHashMap<>();

    /** Null once it is released. */
    private volatile @Nullable LeasedKeys attached = new LeasedKeys();

    public void grant(Lease lease) {
        grant(lease, 0, "");
    }

    /** @param index of the entry that grants it */
    public void grant(Lease lease, long index, String owner) {
        Holder before = holders.put(lease.id(), new Holder(lease, new AtomicInteger(), index, count(owner, 1)));
        Checks.check(before == null, "lease %d granted twice", lease.id());
    }

    /** Returns false if there is no such lease. */
    public boolean setOwner(long id, String owner) {
        Holder holder = holders.get(id);
        if (holder != null) {
            count(holder.owner(), -1);
            holders.put(id, new Holder(holder.lease(), holder.keys(), holder.startIndex(), count(owner, 1)));
        }
        return holder != null;
    }

    /** Returns the one copy of the name that all its leases share. */
    private String count(String name, int change) {
        Owner counted = owners.merge(
                name,
                new Owner(name, change),
                (known, more) ->
                        known.leases() + change == 0 ? null : new Owner(known.name(), known.leases() + change));
        return counted == null ? name : counted.name();
    }

    /** Is empty for a lease without an owner, and for one that does not exist. */
    public String ownerOf(long id) {
        Holder holder = holders.get(id);
        return holder == null ? "" : holder.owner();
    }

    public long heldBy(String owner) {
        Owner known = owners.get(owner);
        return known == null ? 0 : known.leases();
    }

    /** It changes with the leases. */
    public Collection<Owner> owners() {
        return Collections.unmodifiableCollection(owners.values());
    }

    /** Changes the TTL of a lease, which keeps its keys. */
    public void replace(Lease lease) {
        Holder holder = holder(lease.id());
        holders.put(lease.id(), new Holder(lease, holder.keys(), holder.startIndex(), holder.owner()));
    }

    /** Records that the entry at {@code index} reports a renewal. */
    public void renewed(long id, long index) {
        holders.computeIfPresent(
                id, (same, holder) -> new Holder(holder.lease(), holder.keys(), index, holder.owner()));
    }

    /** Whether a lease exists and no entry after {@code index} has granted or renewed it. */
    public boolean isUnchangedSince(long id, long index) {
        Holder holder = holders.get(id);
        return holder != null && holder.startIndex() <= index;
    }

    /** Forgets a lease; its keys must have been detached. */
    public void revoke(long id) {
        Checks.check(holder(id).keys().get() == 0, "lease %d revoked while it holds keys", id);
        count(holder(id).owner(), -1);
        holders.remove(id);
    }

    /** Attaches {@code key} to {@code lease} (0 = none), detaching it from its previous lease. */
    public void attach(Bytes key, long lease) {
        long before = attached().attach(key, lease);
        if (before != lease && before != 0) {
            holder(before).keys().decrementAndGet();
        }
        if (before != lease && lease != 0) {
            holder(lease).keys().incrementAndGet();
        }
    }

    /**
     * Like {@link #attach}, for versions loaded from the store, oldest first. An old version may refer to a lease that
     * has since been revoked; its tombstone follows later.
     */
    public void restore(Bytes key, long lease) {
        attach(key, lease != 0 && contains(lease) ? lease : 0);
    }

    public void detach(Bytes key) {
        attach(key, 0);
    }

    /** The lease that {@code key} is attached to, 0 = none. */
    public long leaseOf(Bytes key) {
        return attached().leaseOf(key);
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
    public SortedSet<Long> idsView() {
        return Collections.unmodifiableSortedSet(holders.keySet());
    }

    /** The keys attached to a lease, in key order; empty for an unknown lease. It changes with the lease. */
    public Collection<Bytes> keys(long id) {
        Holder holder = holders.get(id);
        LeasedKeys keys = attached(); // second, so that a released lease cannot pass for one without keys
        if (holder == null) {
            return List.of();
        }
        return new AbstractCollection<>() {
            @Override
            public Iterator<Bytes> iterator() {
                return keys.keysOf(id);
            }

            @Override
            public Spliterator<Bytes> spliterator() {
                return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
            }

            @Override
            public int size() {
                return holder.keys().get();
            }
        };
    }

    /** Of all leases. Writer thread only. */
    public long attachedKeys() {
        return attached().count();
    }

    /** What those keys take of the heap here. Writer thread only. */
    public long attachedBytes() {
        return attached().heapBytes();
    }

    /** Frees its memory; every later question about keys throws. */
    public void release() {
        attached = null;
        holders.clear();
        owners.clear();
    }

    private LeasedKeys attached() {
        LeasedKeys seen = attached;
        if (seen == null) {
            throw new IllegalStateException("the leases are being replaced");
        }
        return seen;
    }

    private Holder holder(long id) {
        Holder holder = holders.get(id);
        if (holder == null) {
            throw new AssertionError("lease " + id + " does not exist");
        }
        return holder;
    }
}
