package dev.akkad.machine.tenant;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.EtcdError;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides which changes of tenants are allowed, both before they are proposed and when they are applied. */
public final class TenantRules {
    static final int TENANTS_MAX = 10_000;

    private TenantRules() {}

    /** Returns null if the change is allowed. */
    public static @Nullable EtcdError refusal(Accounts accounts, AuthRequest.TenantChange change) {
        Tenant known = accounts.tenant(change.name());
        return switch (change) {
            case AuthRequest.TenantAdd add -> refusal(accounts, known, add);
            case AuthRequest.TenantUpdate update ->
                known == null ? EtcdError.TENANT_NOT_FOUND : refusal(accounts, known, update);
            case AuthRequest.TenantRemove _ -> known == null ? EtcdError.TENANT_NOT_FOUND : null;
        };
    }

    /** The tenant that an addition leaves. A repetition gives it the user and the role that it lacks. */
    public static Tenant added(Accounts accounts, AuthRequest.TenantAdd add) {
        Tenant bare = new Tenant(add.name(), add.prefix(), add.limits(), false, false);
        Tenant tenant = Objects.requireNonNullElse(accounts.tenant(add.name()), bare);
        return add.wantsUser() && accounts.isEnabled() ? tenant.owning(true, true) : tenant;
    }

    private static @Nullable EtcdError refusal(Accounts accounts, @Nullable Tenant known, AuthRequest.TenantAdd add) {
        Tenant next = added(accounts, add);
        if (!next.prefix().equals(add.prefix()) || !next.limits().equals(add.limits())) {
            return EtcdError.TENANT_EXISTS;
        }
        boolean makesUser = next.hasUser() && (known == null || !known.hasUser());
        boolean makesRole = next.hasRole() && (known == null || !known.hasRole());
        if ((makesUser && accounts.user(add.name()) != null) || (makesRole && accounts.role(add.name()) != null)) {
            return EtcdError.TENANT_NAME_TAKEN;
        }
        return known == null ? refusalOfNew(accounts, next, add.capacity()) : null;
    }

    private static @Nullable EtcdError refusalOfNew(Accounts accounts, Tenant next, Capacity capacity) {
        List<Tenant> others = accounts.tenants();
        if (others.stream().anyMatch(other -> overlap(other.prefix(), next.prefix()))) {
            return EtcdError.TENANT_OVERLAPS;
        }
        if (others.size() >= TENANTS_MAX) {
            return EtcdError.TOO_MANY_TENANTS;
        }
        if (next.limits().leases() != Amounts.UNLIMITED && !next.hasUser()) {
            return EtcdError.TENANT_NEEDS_USER;
        }
        return capacity.isCompacted() ? refusalByCapacity(accounts, next, capacity) : EtcdError.NOTHING_COMPACTS;
    }

    private static boolean overlap(Bytes one, Bytes other) {
        return one.startsWith(other) || other.startsWith(one);
    }

    private static @Nullable EtcdError refusal(Accounts accounts, Tenant known, AuthRequest.TenantUpdate update) {
        long leases = update.limits().leases();
        if (leases != Amounts.UNCHANGED && leases != Amounts.UNLIMITED && !(known.hasUser() && accounts.isEnabled())) {
            return EtcdError.TENANT_NEEDS_USER;
        }
        return refusalByCapacity(
                accounts, known.withLimits(known.limits().changedBy(update.limits())), update.capacity());
    }

    /** A change that claims no more than before passes, so that a lower limit can always stop a runaway tenant. */
    private static @Nullable EtcdError refusalByCapacity(Accounts accounts, Tenant next, Capacity capacity) {
        List<Tenant> before = accounts.tenants();
        List<Tenant> after = accounts.with(next).tenants();
        if (TenantCosts.claimedStoreBytes(after)
                > Math.max(capacity.storeBytes(), TenantCosts.claimedStoreBytes(before))) {
            return EtcdError.TENANTS_EXCEED_QUOTA;
        }
        long heapBytesMax = Math.max(capacity.heapBytes(), TenantCosts.claimedHeapBytes(before));
        return TenantCosts.claimedHeapBytes(after) > heapBytesMax ? EtcdError.TENANTS_EXCEED_HEAP : null;
    }
}
