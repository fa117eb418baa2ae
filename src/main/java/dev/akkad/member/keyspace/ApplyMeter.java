package dev.akkad.member.keyspace;

import dev.akkad.machine.Applied;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.health.meter.KeyMeters;
import dev.akkad.member.health.meter.LeaseMeters;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.keyspace.read.SlowApply;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the metrics of applied entries. Used by the applying thread only.
 *
 * <p>A put is so fast that reading the clock would be measurable, so up to {@link #RUN} consecutive puts are timed
 * together and each is recorded with the average. Other requests are timed individually.
 */
final class ApplyMeter {
    private static final int RUN = 8;

    private final Clock clock;
    private final KeyMeters keys;
    private final LeaseMeters leases;
    private final SlowApply slow;
    private long sinceNanos;
    private int run;
    private @Nullable Request lastOfRun;
    private @Nullable Outcome lastOutcome;
    private long lastId;
    private long compactingSinceNanos;
    private long compactedRevisions;

    ApplyMeter(MemberEnvironment env, RaftState raftState) {
        this.clock = env.clock();
        this.keys = env.meters().keys();
        this.leases = env.meters().leases();
        this.slow = new SlowApply(env, raftState);
    }

    void batch(int entries) {
        keys.batchEntries.add(entries);
        sinceNanos = clock.monotonicNanos();
    }

    void before(Request request) {
        if (run > 0 && !(request instanceof Request.Put)) {
            endRun();
        }
    }

    void after(long id, Request request, Applied applied) {
        boolean isDone = applied.outcome() instanceof Outcome.Done;
        if (isDone) {
            count(request, applied);
        }
        lastOfRun = request;
        lastOutcome = applied.outcome();
        lastId = id;
        run++;
        if (run == RUN || !isDone || !(request instanceof Request.Put)) {
            endRun();
        }
    }

    void endBatch() {
        if (run > 0) {
            endRun();
        }
    }

    private void endRun() {
        long now = clock.monotonicNanos();
        long took = now - sinceNanos;
        sinceNanos = now;
        Request request = lastOfRun;
        Outcome outcome = lastOutcome;
        if (request != null && outcome != null) {
            boolean isDone = outcome instanceof Outcome.Done;
            (isDone ? keys.applied : keys.refused).of(operation(request)).add(took / run, run);
            slow.applied(lastId, request, outcome, now, took);
        }
        run = 0;
        lastOfRun = null;
        lastOutcome = null;
    }

    /** etcd's metric label for a request. */
    static String operation(Request request) {
        if (request instanceof Request.Compact) {
            return "Compaction";
        }
        if (request instanceof Request.PublishMember) {
            return "ClusterMemberAttrSet";
        }
        if (request instanceof Request.SetDowngrade) {
            return "DowngradeInfoSet";
        }
        if (request instanceof AuthRequest && !(request instanceof AuthRequest.Authenticate)) {
            return "Auth" + request.getClass().getSimpleName();
        }
        return request instanceof Request.SetClusterVersion
                ? "ClusterVersionSet"
                : request.getClass().getSimpleName();
    }

    private void count(Request request, Applied applied) {
        if (request instanceof Request.Put put) {
            keys.puts.increment();
            keys.putBytes.add(put.key().length() + put.value().length());
        } else if (request instanceof Request.DeleteRange) {
            keys.deletes.increment();
        } else if (request instanceof Request.Range) {
            keys.ranges.increment();
        } else if (request instanceof Request.Txn txn
                && applied.outcome() instanceof Outcome.Done done
                && done.response() instanceof Response.Txn response) {
            countTxn(operations(txn, response));
        } else if (request instanceof Request.LeaseRevoke) {
            keys.deletes.add(applied.deletes());
            countTxn(applied.deletes());
        } else if (request instanceof StandbyRequest.Replay) {
            keys.puts.add(applied.puts());
            keys.deletes.add(applied.deletes());
        } else {
            Milestones.applied(request);
        }
        applied.leaseChanges().forEach(this::count);
    }

    private void count(LeaseChange change) {
        if (change instanceof LeaseChange.Granted granted) {
            leases.granted.increment();
            leases.ttlSeconds.add(granted.lease().ttlSeconds());
        } else if (change instanceof LeaseChange.Revoked) {
            leases.revoked.increment();
        }
    }

    private void countTxn(long operations) {
        if (operations > 1) {
            keys.txns.increment();
        }
    }

    /** Counts the operations of the branch that ran. */
    private int operations(Request.Txn txn, Response.Txn response) {
        List<Request.Op> ops = response.succeeded() ? txn.success() : txn.failure();
        int operations = 0;
        for (int i = 0; i < ops.size(); i++) {
            Request.Op op = ops.get(i);
            if (op instanceof Request.Txn inner && response.responses().get(i) instanceof Response.Txn answer) {
                operations += operations(inner, answer);
            } else {
                operations++;
                count(op);
            }
        }
        return operations;
    }

    private void count(Request.Op op) {
        if (op instanceof Request.Put put) {
            keys.puts.increment();
            keys.putBytes.add(put.key().length() + put.value().length());
        } else if (op instanceof Request.DeleteRange) {
            keys.deletes.increment();
        } else {
            keys.ranges.increment();
        }
    }

    /** Call before each compaction step. @return the start time, to pass to {@link #compacted} */
    long compacting() {
        long now = clock.monotonicNanos();
        if (compactingSinceNanos == 0) {
            compactingSinceNanos = now;
        }
        return now;
    }

    /** Call after each compaction step. @param removed revisions that the step removed */
    void compacted(long stepSinceNanos, long removed) {
        long now = clock.monotonicNanos();
        compactedRevisions += removed;
        if (compactedRevisions > 0) {
            keys.compactionPauses.add(now - stepSinceNanos);
            keys.indexCompactionPauses.add(now - stepSinceNanos);
        }
        keys.compactedRevisions.add(removed);
    }

    /** Call after the last step of the compaction at {@code revision}. */
    void compactionFinished(long revision) {
        long now = clock.monotonicNanos();
        if (compactedRevisions > 0) {
            keys.compactions.add(now - compactingSinceNanos);
            keys.lastCompactionSeconds.set(clock.wallMillis() / 1000);
        }
        Milestones.compacted(revision, now - compactingSinceNanos);
        compactingSinceNanos = 0;
        compactedRevisions = 0;
    }
}
