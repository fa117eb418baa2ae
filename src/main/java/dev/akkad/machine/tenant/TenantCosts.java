package dev.akkad.machine.tenant;

import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.heap.HeapAccount;
import dev.akkad.machine.mvcc.Keyspace;
import java.util.List;

/** What counts towards a tenant's bytes, and what its limits claim of the store and of the heap. */
public final class TenantCosts {
    /**
     * What a put takes of the heap beside its key, at most: its places in the index and in its table, and those of its
     * tombstone. So a delete costs nothing more.
     */
    private static final int PUT_HEAP_BYTES = 96;

    /** A put counts at least this many times its heap, so that a limit on bytes also bounds the heap. */
    private static final int BYTES_PER_HEAP_BYTE = 4;

    private TenantCosts() {}

    /** Returns what a stored put counts; a size of 0 stands for no put. */
    public static long ofPut(int keyBytes, int recordBytes) {
        long heapBytes = heapBytes(keyBytes);
        return recordBytes == 0
                ? 0
                : Math.max(Keyspace.asKept(recordBytes) + heapBytes, BYTES_PER_HEAP_BYTE * heapBytes);
    }

    private static long heapBytes(int keyBytes) {
        return (long) PUT_HEAP_BYTES + keyBytes;
    }

    public static long claimedStoreBytes(List<Tenant> tenants) {
        return tenants.stream()
                .mapToLong(tenant -> orZero(tenant.limits().bytes()))
                .sum();
    }

    public static long claimedHeapBytes(List<Tenant> tenants) {
        return tenants.stream().mapToLong(TenantCosts::claimedHeapBytes).sum();
    }

    private static long claimedHeapBytes(Tenant tenant) {
        Amounts limits = tenant.limits();
        long keyBytes = limits.bytes() == Amounts.UNLIMITED
                ? orZero(limits.keys()) * heapBytes(tenant.prefix().length())
                : limits.bytes() / BYTES_PER_HEAP_BYTE;
        return keyBytes + orZero(limits.leases()) * HeapAccount.OWNED_LEASE_BYTES;
    }

    /** Without a limit, nothing is promised. */
    private static long orZero(long limit) {
        return limit == Amounts.UNLIMITED ? 0 : limit;
    }
}
