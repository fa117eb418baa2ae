package dev.akkad.machine.request;

import dev.akkad.machine.auth.Accounts;
import java.util.List;

/**
 * The requests of a replicator and of a cut-over. All need root, are answered with {@link Response.Standby}, and can be
 * repeated without harm.
 */
public sealed interface StandbyRequest extends Request.Standby {
    /** A linearizable read of the state. */
    record Status() implements StandbyRequest {}

    /** Goes through the log. */
    sealed interface Change extends StandbyRequest {
        /** The change is refused in any other state, so a transition locks out all earlier callers. */
        long stateId();
    }

    /** @param bump above 0 for a forced promotion: added to the revision, which is then compacted */
    record Transition(long stateId, StandbyState.Mode mode, long nextStateId, long peer, long bump) implements Change {
        /** Leaves room for thousands of promotions. */
        public static final long BUMP_MAX = 1_000_000_000_000_000L;

        /** The first whose members can apply it. */
        public Protocol protocol() {
            return mode == StandbyState.Mode.ABORTING ? Protocol.ABORTING_MODE : Protocol.STANDBY;
        }
    }

    /**
     * Consecutive revisions of the source. Those that the cluster has are skipped. The replay stops at one that does
     * not come next or changes nothing; the response's revision shows that.
     *
     * @param leases granted first, or given this TTL; a TTL of 0 means that the source no longer knows the lease
     * @param endedLeases revoked last, unless they have keys
     */
    record Replay(
            long stateId, List<LeaseGrant> leases, long firstRevision, List<Replayed> revisions, List<Long> endedLeases)
            implements Change {
        /** For a lease that has ended at the source before its keys are replayed. */
        public static final long UNKNOWN_TTL_SECONDS = 60;
    }

    /** One revision: puts and deletes without the limits of a transaction, or else the revocation of a lease. */
    record Replayed(List<Op> ops, long revokedLease) {}

    record CopyCompaction(long stateId, long revision) implements Change {}

    /** Replaces all users and roles and the auth revision, unless they are as new already. */
    record CopyAccounts(long stateId, Accounts accounts) implements Change {}
}
