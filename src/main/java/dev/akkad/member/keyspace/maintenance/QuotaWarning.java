package dev.akkad.member.keyspace.maintenance;

import java.util.Optional;

/** Warns once when the store approaches its quota, and again only after it has dropped well below in between. */
final class QuotaWarning {
    /** Percent of the quota. */
    private static final int NEAR = 80;

    private static final int RESET = 75;

    private boolean hasWarned;

    /** @param quota 0 = none. @return the warning to log, if any */
    Optional<String> look(long size, long inUse, long quota) {
        if (quota <= 0) {
            return Optional.empty();
        }
        double percent = 100.0 * size / quota;
        if (percent < RESET) {
            hasWarned = false;
        }
        if (hasWarned || percent < NEAR) {
            return Optional.empty();
        }
        hasWarned = true;
        return Optional.of("the store is near its quota: " + size + " of " + quota + " bytes, " + inUse
                + " in use; compact and defragment, delete keys or raise --quota-backend-bytes before writes are"
                + " refused");
    }
}
