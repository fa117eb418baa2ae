package dev.akkad.machine.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.RevisionStore;
import java.util.HashMap;
import java.util.Map;

/** Counts a tenant's usage from the stored records, without the index or the tallies. */
public final class Recount {
    private Recount() {}

    public static void assertAgrees(String where, Machine machine, RevisionStore store) {
        assertThat(machine.tenants().all())
                .as(where)
                .isEqualTo(machine.accounts().tenants().stream()
                        .map(tenant -> of(tenant, machine, store))
                        .toList());
    }

    private static TenantUsage of(Tenant tenant, Machine machine, RevisionStore store) {
        Map<Bytes, Long> live = new HashMap<>();
        long[] bytes = {0};
        store.scanHeads(0, Long.MAX_VALUE, head -> {
            Bytes key = KeyValueCodec.decodeWithoutValue(head.withoutValue()).key();
            if (head.tombstone()) {
                live.remove(key);
            } else if (key.startsWith(tenant.prefix())) {
                live.put(key, TenantCosts.ofPut(key.length(), head.length()));
                bytes[0] += TenantCosts.ofPut(key.length(), head.length());
            }
            return true;
        });
        long leases = machine.leases().stream()
                .filter(lease -> tenant.hasUser()
                        && machine.browser().leases().ownerOf(lease.id()).equals(tenant.name()))
                .count();
        long liveBytes = live.values().stream().mapToLong(Long::longValue).sum();
        return new TenantUsage(tenant, new Amounts(bytes[0], live.size(), leases), bytes[0] - liveBytes, Amounts.ZERO);
    }
}
