package dev.akkad.member.keyspace.read;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.health.meter.ReadMeters;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import org.jspecify.annotations.Nullable;

/** Records the metrics of one reader. Up to {@link #RUN} single-key reads are timed together. */
final class ReadMeter {
    private static final int RUN = 8;

    private final MemberEnvironment env;
    private final ReadMeters meters;
    private final SlowApply slow;
    private long sinceNanos;
    private long pointNanos;
    private int run;
    private int refused;
    private @Nullable Request lastOfRun;
    private @Nullable Outcome lastOutcome;

    ReadMeter(MemberEnvironment env, RaftState raftState) {
        this.env = env;
        this.meters = env.meters().reads();
        this.slow = new SlowApply(env, raftState);
    }

    /** Starts a batch, discarding the counts of one that ended with an exception. */
    void begin() {
        meters.began.increment();
        run = 0;
        refused = 0;
        sinceNanos = env.clock().monotonicNanos();
    }

    /**
     * @param request null for a plain read barrier
     * @return its duration; for a single key, the mean of the last run
     */
    long read(@Nullable Request request, Outcome outcome) {
        if (request == null) {
            return 0;
        }
        env.meters().keys().ranges.add(ranges(request));
        run++;
        refused += outcome instanceof Outcome.Refused ? 1 : 0;
        lastOfRun = request;
        lastOutcome = outcome;
        if (!isPoint(request)) {
            return endRun();
        }
        if (run == RUN) {
            endPoints();
        }
        return pointNanos;
    }

    private static int ranges(Request request) {
        if (request instanceof Request.Range range) {
            return range.delivery() == Request.Delivery.PART ? 0 : 1;
        }
        return request instanceof Request.Txn txn
                ? Math.max(txn.success().size(), txn.failure().size())
                : 1;
    }

    private static boolean isPoint(Request request) {
        return request instanceof Request.Range range && range.range().isSingle();
    }

    void end() {
        if (run > 0) {
            endPoints();
        }
        meters.ended.increment();
    }

    private void endPoints() {
        int reads = run;
        pointNanos = endRun() / reads;
    }

    private long endRun() {
        long now = env.clock().monotonicNanos();
        long took = now - sinceNanos;
        sinceNanos = now;
        Request request = lastOfRun;
        Outcome outcome = lastOutcome;
        if (request != null && outcome != null) {
            meters.served.add(took / run, run - refused);
            if (refused > 0) {
                meters.refused.add(took / run, refused);
            }
            slow.read(request, outcome, now, took);
        }
        run = 0;
        refused = 0;
        lastOfRun = null;
        lastOutcome = null;
        return took;
    }

    /** @param byRevision true for HashKV, false for the hash of the whole store */
    long hashed(boolean byRevision, long startedNanos) {
        long took = env.clock().monotonicNanos() - startedNanos;
        (byRevision ? meters.keyHashes : meters.hashes).add(took);
        return took;
    }
}
