package dev.akkad.machine.tenant;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.SizeListener;
import dev.akkad.machine.request.Request;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what each tenant uses. A tenant's keys are counted once from the index, and then every change is added. One
 * thread writes; any thread may read.
 */
public final class TenantTallies implements SizeListener {
    /** What a record takes beside its key and its value, at most: its revision, its version, its lease and tags. */
    private static final int RECORD_OVERHEAD_BYTES = 72;

    /** With room for so many more keys, any put may pass for a new one, which spares a search of the index. */
    private static final int AMPLE_KEYS = 20_000;

    private static final Amounts ONE_LEASE = new Amounts(0, 0, 1);

    /** Only the applying thread writes it. */
    private static final class Tally {
        private volatile Tenant tenant;
        private volatile long keys;
        private volatile long bytes;
        private volatile long historyBytes;

        Tally(Tenant tenant) {
            this.tenant = tenant;
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
        void add(long moreKeys, long moreBytes, long moreHistoryBytes) {
            keys += moreKeys;
            bytes += moreBytes;
            historyBytes += moreHistoryBytes;
        }
    }

    private final Keyspace keyspace;
    private final Leases leases;

    // Both are replaced, and never changed.
    private volatile PrefixTable<Tally> byPrefix = new PrefixTable<>(new TreeMap<>());
    private volatile Map<String, Tally> byName = Map.of();

    private @Nullable Accounts followed;

    public TenantTallies(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
    }

    // Applying thread only.

    /** Takes up the changes of the tenants. Call it between two entries. */
    public void follow(Accounts accounts) {
        if (accounts == followed) {
            return;
        }
        followed = accounts;
        SortedMap<Bytes, Tally> prefixes = new TreeMap<>();
        Map<String, Tally> names = new LinkedHashMap<>();
        for (Tenant tenant : accounts.tenants()) {
            Tally known = byPrefix.find(tenant.prefix());
            Tally tally = known != null && known.tenant.prefix().equals(tenant.prefix()) ? known : counted(tenant);
            tally.tenant = tenant;
            prefixes.put(tenant.prefix(), tally);
            names.put(tenant.name(), tally);
        }
        byName = names;
        byPrefix = new PrefixTable<>(prefixes);
        keyspace.listen(names.isEmpty() ? SizeListener.NONE : this);
    }

    private Tally counted(Tenant tenant) {
        long[] sums = new long[3];
        keyspace.countSizes(KeyRange.prefixed(tenant.prefix()), (keyBytes, recordBytes, isLive) -> {
            sums[0] += isLive ? 1 : 0;
            sums[isLive ? 1 : 2] += TenantCosts.ofPut(keyBytes, recordBytes);
        });
        Tally tally = new Tally(tenant);
        tally.add(sums[0], sums[1] + sums[2], sums[2]);
        return tally;
    }

    @Override
    public void onChanged(Bytes key, int beforeBytes, int afterBytes) {
        Tally tally = byPrefix.find(key);
        if (tally != null) {
            long keys = (long) Integer.signum(afterBytes) - Integer.signum(beforeBytes);
            tally.add(keys, TenantCosts.ofPut(key.length(), afterBytes), TenantCosts.ofPut(key.length(), beforeBytes));
        }
    }

    @Override
    public void onRemoved(Bytes key, IntSupplier bytes) {
        Tally tally = byPrefix.find(key);
        if (tally != null) {
            long freed = TenantCosts.ofPut(key.length(), bytes.getAsInt());
            tally.add(0, -freed, -freed);
        }
    }

    // Any thread.

    /** Lists them by name. */
    public List<TenantUsage> all() {
        return byName.values().stream().map(this::usage).toList();
    }

    public @Nullable TenantUsage usage(String name) {
        Tally tally = byName.get(name);
        return tally == null ? null : usage(tally);
    }

    private TenantUsage usage(Tally tally) {
        Tenant tenant = tally.tenant;
        long held = tenant.countsLeases() ? leases.heldBy(tenant.name()) : 0;
        Amounts used = new Amounts(tally.bytes, tally.keys, held);
        return new TenantUsage(tenant, used, Math.min(tally.historyBytes, used.bytes()), Amounts.ZERO);
    }

    /** What a client's request may add at most, by the name of each tenant. A standby's replay adds to none. */
    public Map<String, Amounts> growth(Request request) {
        if (byName.isEmpty()) {
            return Map.of();
        }
        return switch (request) {
            case Request.Put put -> growth(put);
            case Request.Txn txn -> growth(txn);
            case Request.LeaseGrant grant -> {
                Tally tally = byName.get(grant.owner());
                yield tally != null && tally.tenant.countsLeases() ? Map.of(grant.owner(), ONE_LEASE) : Map.of();
            }
            default -> Map.of();
        };
    }

    /** Whether the request stores a key's present value again, so that its growth depends on the writes before it. */
    public static boolean keepsValue(Request request) {
        return switch (request) {
            case Request.Put put -> put.ignoreValue();
            case Request.Txn txn ->
                txn.success().stream().anyMatch(TenantTallies::keepsValue)
                        || txn.failure().stream().anyMatch(TenantTallies::keepsValue);
            default -> false;
        };
    }

    private Map<String, Amounts> growth(Request.Txn txn) {
        Map<String, Amounts> either = growth(txn.success());
        growth(txn.failure()).forEach((name, amounts) -> either.merge(name, amounts, Amounts::max));
        return either;
    }

    private Map<String, Amounts> growth(List<Request.Op> branch) {
        Map<String, Amounts> all = new HashMap<>();
        for (Request.Op op : branch) {
            growth(op).forEach((name, amounts) -> all.merge(name, amounts, Amounts::plus));
        }
        return all;
    }

    private Map<String, Amounts> growth(Request.Put put) {
        Tally tally = byPrefix.find(put.key());
        if (tally == null) {
            return Map.of();
        }
        Tenant tenant = tally.tenant;
        boolean needsKey = put.ignoreValue() || tenant.limits().keys() - tally.keys < AMPLE_KEYS;
        KeyVersion live = needsKey ? keyspace.find(put.key(), keyspace.revision()) : null;
        int valueBytes = put.ignoreValue() && live != null
                ? keyspace.storedLength(live)
                : put.value().length();
        int keyBytes = put.key().length();
        long bytes = TenantCosts.ofPut(keyBytes, RECORD_OVERHEAD_BYTES + keyBytes + valueBytes);
        return Map.of(tenant.name(), new Amounts(bytes, live == null ? 1 : 0, 0));
    }
}
