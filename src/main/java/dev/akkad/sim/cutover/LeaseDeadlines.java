package dev.akkad.sim.cutover;

import dev.akkad.machine.lease.Lease;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Checks that no lease expires within one TTL of its grant, of a renewal, or of the end of a cut-over. */
final class LeaseDeadlines {
    /** Clocks are read in milliseconds. */
    private static final long ROUNDING_NANOS = 3_000_000;

    private static final long NEVER = Long.MAX_VALUE;

    private static final class Deadline {
        private long ttlNanos;
        private long earliestNanos;
        private long expiredNanos = NEVER;
    }

    private final World world;
    private final Map<Long, Deadline> leases = new TreeMap<>();
    private List<Long> suspended = List.of();

    LeaseDeadlines(World world) {
        this.world = world;
    }

    void granted(Lease lease) {
        double fastest = 1 + world.options().of(Setting.DRIFT_PERMILLE) / 1000.0;
        of(lease.id()).ttlNanos = (long) (TimeUnit.SECONDS.toNanos(lease.ttlSeconds()) / fastest) - ROUNDING_NANOS;
        renewed(lease.id(), now());
    }

    void renewed(long id, long askedNanos) {
        Deadline lease = of(id);
        lease.earliestNanos = Math.max(lease.earliestNanos, askedNanos + lease.ttlNanos);
        check(id);
    }

    void expired(long id) {
        of(id).expiredNanos = now();
        world.tally().count("leases expired");
        check(id);
    }

    /** The others may be revoked as soon as the fence is lifted. */
    void suspendUnexpired() {
        suspended = leases.keySet().stream()
                .filter(id -> of(id).earliestNanos > now())
                .toList();
    }

    void suspendAll() {
        suspended = leases.keySet().stream()
                .filter(id -> of(id).expiredNanos == NEVER)
                .toList();
    }

    void restartSuspended() {
        suspended.forEach(id -> renewed(id, now()));
        suspended = List.of();
    }

    private void check(long id) {
        long early = of(id).earliestNanos - of(id).expiredNanos;
        if (early > 0) {
            world.unsafe("lease %x expired %d ms too early".formatted(id, TimeUnit.NANOSECONDS.toMillis(early)));
        }
    }

    private Deadline of(long id) {
        return leases.computeIfAbsent(id, unknown -> new Deadline());
    }

    private long now() {
        return world.loop().nowNanos();
    }
}
