package dev.akkad.sim.world;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Commit;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.check.Result;
import dev.akkad.sim.invariants.RevisionHistory;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Records when clients requested each grant, renewal and revocation. At the end of a run these must explain every
 * deletion of leased keys: all keys of a lease go at one revision, and never before the TTL has elapsed.
 */
public final class LeaseBook {
    /** Clocks are read in milliseconds. */
    private static final long ROUNDING_NANOS = 3_000_000;

    private static final class LeaseRecord {
        private long ttlSeconds;
        /** When the last acknowledged renewal was sent. */
        private long renewedNanos;

        private long revokeAskedNanos = Long.MAX_VALUE;
        private boolean goneForCertain;
    }

    private final World world;
    private final Map<Long, LeaseRecord> leases = new HashMap<>();

    LeaseBook(World world) {
        this.world = world;
    }

    private LeaseRecord recordOf(long id) {
        return leases.computeIfAbsent(id, unknown -> new LeaseRecord());
    }

    /** @param askedNanos when the client sent the request */
    void granted(long id, long ttlSeconds, long askedNanos) {
        LeaseRecord known = recordOf(id);
        known.ttlSeconds = ttlSeconds;
        known.renewedNanos = askedNanos;
    }

    void renewed(long id, long askedNanos) {
        LeaseRecord known = recordOf(id);
        known.renewedNanos = Math.max(known.renewedNanos, askedNanos);
        world.tally().count("leases renewed");
        if (known.goneForCertain) {
            violation(0, "", "lease %x was renewed after it was reported as not found".formatted(id));
        }
    }

    void revokeAsked(long id, long nanos) {
        LeaseRecord known = recordOf(id);
        known.revokeAskedNanos = Math.min(known.revokeAskedNanos, nanos);
    }

    /** A client learned that the lease does not exist, so no later renewal may succeed. */
    void gone(long id) {
        recordOf(id).goneForCertain = true;
    }

    /**
     * @param revision that shows it; 0 if it happens now
     * @param holder the client that has the lease; may be empty
     */
    private void violation(long revision, String holder, String text) {
        world.findings().add(Findings.Kind.SAFETY, text, world.placeOf(revision, holder));
    }

    /** Whether all leased keys are gone, as they must be some time after the last renewal. */
    public boolean isOver(RevisionHistory revisions) {
        // Without our holders, other keys of their short prefix are a user's.
        return revisions.isWithout(world.options().of(Setting.LEASES) == 0 ? KeptLease.PREFIX : LeaseHolder.PREFIX);
    }

    /** Expiries and revocations, each as one delete operation for the history checks. */
    public List<Op> ends(List<Commit> log) {
        Map<Revision, KeyValue> puts = world.revisions().puts();
        Map<String, Long> leaseOfKey = new HashMap<>();
        List<Op> ends = new ArrayList<>();
        for (Commit commit : log) {
            if (isEnd(commit)) {
                ends.add(end(commit, leaseOfKey));
            }
            int sub = 0;
            for (Action.Change change : commit.changes()) {
                KeyValue put = puts.get(new Revision(commit.revision(), sub++));
                if (put == null || put.lease() == 0) {
                    leaseOfKey.remove(change.key());
                } else {
                    leaseOfKey.put(change.key(), put.lease());
                }
            }
        }
        return ends;
    }

    /** Clients never delete these keys themselves. */
    private static boolean isEnd(Commit commit) {
        return commit.changes().stream()
                .allMatch(change ->
                        change instanceof Action.Delete && change.key().startsWith(LeaseHolder.PREFIX));
    }

    private Op end(Commit commit, Map<String, Long> leaseOfKey) {
        long lease = leaseOfKey.getOrDefault(commit.changes().get(0).key(), 0L);
        Set<String> expected = new TreeSet<>();
        leaseOfKey.forEach((key, of) -> {
            if (of == lease) {
                expected.add(key);
            }
        });
        Set<String> found = new TreeSet<>();
        commit.changes().forEach(change -> found.add(change.key()));
        String holder =
                LeaseHolder.of(world.revisions().changesAt(commit.revision()).get(0));
        if (lease == 0 || !found.equals(expected)) {
            violation(
                    commit.revision(),
                    holder,
                    "revision %d deleted %s, but lease %x has %s"
                            .formatted(commit.revision(), Prose.list(found), lease, Prose.list(expected)));
        }
        checkTime(commit.revision(), lease, holder, found);
        world.tally().count("leases ended");
        Action.Write write = new Action.Write(List.of(), commit.changes());
        return new Op(
                world.nextClientId(),
                "lease " + lease,
                write,
                new Result.Wrote(commit.revision(), true, true),
                0,
                Long.MAX_VALUE);
    }

    private void checkTime(long revision, long lease, String holder, Set<String> keys) {
        LeaseRecord known = leases.get(lease);
        long at = world.revisions().madeAtNanos(revision);
        if (known == null || known.revokeAskedNanos <= at || known.renewedNanos > at) {
            return; // the grant's response was lost, a client revoked it, or a renewal was in flight
        }
        double fastest = 1 + world.options().of(Setting.DRIFT_PERMILLE) / 1000.0;
        long earliest =
                known.renewedNanos + (long) (TimeUnit.SECONDS.toNanos(known.ttlSeconds) / fastest) - ROUNDING_NANOS;
        if (at < earliest) {
            violation(
                    revision,
                    holder,
                    "lease %x ended only %d ms after it was granted or renewed for %d s. Revision %d deleted %s"
                            .formatted(
                                    lease,
                                    TimeUnit.NANOSECONDS.toMillis(at - known.renewedNanos),
                                    known.ttlSeconds,
                                    revision,
                                    Prose.list(keys)));
        } else {
            world.tally().count("leases expired");
        }
    }
}
