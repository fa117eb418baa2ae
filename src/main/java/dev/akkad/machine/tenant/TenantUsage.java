package dev.akkad.machine.tenant;

import dev.akkad.base.ByteCounts;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a tenant uses on one member.
 *
 * @param historyBytes the part of its bytes that a compaction would free
 * @param refused what a write would have added that was refused lately; zero if there was none
 */
public record TenantUsage(Tenant tenant, Amounts used, long historyBytes, Amounts refused) {
    private static final double NEAR_LIMIT = 0.8;

    public boolean hasRoomFor(Amounts growth) {
        return growth.fitsBeside(used, tenant.limits());
    }

    /** A large write can be refused far below the limit. It counts here for as long as it would be refused again. */
    public TenantUsage afterRefusal(Amounts growth) {
        return hasRoomFor(growth) ? this : new TenantUsage(tenant, used, historyBytes, growth);
    }

    public boolean isNearLimit() {
        return isNearBytes() || isNearKeys() || isNearLeases();
    }

    private boolean isNearBytes() {
        return isNear(used.bytes() + refused.bytes(), tenant.limits().bytes());
    }

    private boolean isNearKeys() {
        return isNear(used.keys() + refused.keys(), tenant.limits().keys());
    }

    private boolean isNearLeases() {
        return isNear(used.leases() + refused.leases(), tenant.limits().leases());
    }

    private static boolean isNear(long amount, long limit) {
        return amount > NEAR_LIMIT * limit;
    }

    /** For each limit that it is near, says how near, and what helps. */
    public List<String> warnings() {
        Amounts limits = tenant.limits();
        List<String> warnings = new ArrayList<>();
        if (isNearBytes()) {
            warnings.add("%s uses %s of %s, and %s of that is history. %s"
                    .formatted(
                            tenant.name(),
                            ByteCounts.text(used.bytes()),
                            ByteCounts.text(limits.bytes()),
                            ByteCounts.text(historyBytes),
                            remedyForBytes()));
        }
        if (isNearKeys()) {
            warnings.add(counted(used.keys(), limits.keys(), "keys. Deleting keys helps at once."));
        }
        if (isNearLeases()) {
            warnings.add(counted(used.leases(), limits.leases(), "leases. Revoking leases helps at once."));
        }
        return warnings;
    }

    private String remedyForBytes() {
        long limit = tenant.limits().bytes();
        if (refused.bytes() > limit) {
            return "A write of " + ByteCounts.text(refused.bytes()) + " was refused, and only a higher limit helps.";
        }
        return isNear(used.bytes() - historyBytes + refused.bytes(), limit)
                ? "Deleting keys helps, once a compaction follows."
                : "A compaction helps, and no key needs to be deleted.";
    }

    private String counted(long amount, long limit, String rest) {
        return String.format(Locale.ROOT, "%s has %,d of %,d %s", tenant.name(), amount, limit, rest);
    }
}
