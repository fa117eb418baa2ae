package dev.akkad.member.health.verdict;

import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.tenant.TenantUsage;
import java.util.List;
import java.util.Optional;

/**
 * Who takes the room, as far as the reader of a verdict may know that.
 *
 * @param tenants those that are near a limit
 * @param leaseBytes what all leases take of the heap, without their keys
 * @param largestOwner is empty without leases, and for anybody but root
 */
public record Takers(List<TenantUsage> tenants, long leases, long leaseBytes, Optional<Leases.Owner> largestOwner) {
    public static final Takers NONE = new Takers(List.of(), 0, 0, Optional.empty());
}
