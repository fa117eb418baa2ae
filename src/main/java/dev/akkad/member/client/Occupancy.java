package dev.akkad.member.client;

import dev.akkad.machine.Machine;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.health.verdict.Takers;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Who takes the room on this member, as far as one user may know that. Thread-safe.
 *
 * @param viewer a verified user; empty for an anonymous one, who sees all only while authentication is off
 * @param withLastRefusal adds what this member has refused a tenant lately
 */
public record Occupancy(
        Machine machine, String viewer, UnaryOperator<TenantUsage> withLastRefusal, Supplier<Capacity> capacity) {
    /** Lists the tenants whose keys the viewer may read, by name. */
    public List<TenantUsage> tenants() {
        Principal principal = principal();
        return machine.tenants().all().stream()
                .filter(usage -> machine.watchRefusal(
                                principal, KeyRange.prefixed(usage.tenant().prefix()))
                        == null)
                .map(withLastRefusal)
                .toList();
    }

    public boolean isRoot() {
        return machine.refusal(principal(), Privilege.ROOT) == null;
    }

    private Principal principal() {
        return new Principal(viewer, machine.accounts().revision());
    }

    /** It checks no permissions. */
    public KeyBrowser browser() {
        return machine.browser();
    }

    public boolean preventsDowngrade() {
        return machine.protocol().includes(Protocol.TENANTS);
    }

    public Takers takers() {
        return new Takers(
                tenants().stream().filter(TenantUsage::isNearLimit).toList(),
                browser().leases().count(),
                machine.heap().leaseBytes(),
                isRoot() ? browser().leases().largestOwner() : Optional.empty());
    }
}
