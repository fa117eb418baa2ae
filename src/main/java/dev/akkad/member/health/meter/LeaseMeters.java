package dev.akkad.member.health.meter;

import java.util.concurrent.atomic.LongAdder;

/** Lease counts of this member. Only the leader counts renewals and expiries. */
public final class LeaseMeters {
    public final LongAdder granted = new LongAdder();
    public final LongAdder revoked = new LongAdder();
    public final LongAdder renewed = new LongAdder();
    public final LongAdder expired = new LongAdder();

    /** The TTL of each granted lease. */
    public final Distribution ttlSeconds = Distribution.doubling(1, 24);
}
