package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyVersion;
import java.util.List;

/** A request to the state machine; names and fields as in etcd's API. */
public sealed interface Request {
    /** An operation that may appear inside a {@link Txn}. */
    sealed interface Op extends Request {}

    enum SortOrder {
        NONE,
        ASCEND,
        DESCEND
    }

    enum SortTarget {
        KEY,
        VERSION,
        CREATE,
        MOD,
        VALUE
    }

    /** The options of a range request. For {@code limit} and the revision filters, 0 = off. */
    record RangeOptions(
            long limit,
            SortOrder order,
            SortTarget target,
            boolean keysOnly,
            boolean countOnly,
            RevisionFilter filter) {
        public static final RangeOptions DEFAULT =
                new RangeOptions(0, SortOrder.NONE, SortTarget.KEY, false, false, RevisionFilter.NONE);
    }

    /** Inclusive bounds on mod and create revision, 0 = off. */
    record RevisionFilter(long minMod, long maxMod, long minCreate, long maxCreate) {
        public static final RevisionFilter NONE = new RevisionFilter(0, 0, 0, 0);

        public boolean passes(KeyVersion version) {
            long mod = version.modRevision();
            long create = version.createRevision();
            return (maxMod == 0 || mod <= maxMod)
                    && (minMod == 0 || mod >= minMod)
                    && (maxCreate == 0 || create <= maxCreate)
                    && (minCreate == 0 || create >= minCreate);
        }
    }

    /** @param revision state to read, ≤ 0 = latest */
    record Range(KeyRange range, long revision, boolean serializable, RangeOptions options, Delivery delivery)
            implements Op {
        public Range(KeyRange range, long revision, boolean serializable, RangeOptions options) {
            this(range, revision, serializable, options, Delivery.WHOLE);
        }

        /** For a caller that can fetch a long response's key-values part by part. */
        public Range allowingParts() {
            return range.isSingle() ? this : new Range(range, revision, serializable, options, Delivery.WHOLE_OR_PARTS);
        }
    }

    /** How a range's key-values reach the caller. The log does not record it. */
    enum Delivery {
        WHOLE,
        /** A long response in key order has {@link RangeParts} in place of its key-values. */
        WHOLE_OR_PARTS,
        /** One of those parts: some key-values from the start of the range, and no count. */
        PART,
        /** A later message of a RangeStream. It may have fewer keys than its limit. */
        PAGE;

        /** Whether it belongs to a read that has begun, and so may go on below the compact revision. */
        public boolean continues() {
            return this == PART || this == PAGE;
        }
    }

    record Put(Bytes key, Bytes value, long lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease)
            implements Op {}

    record DeleteRange(KeyRange range, boolean prevKv) implements Op {}

    record Txn(List<Compare> compares, List<Op> success, List<Op> failure) implements Op {
        /**
         * Maximum nesting depth. etcd's default limit of 128 operations allows 128 levels plus an empty innermost one.
         * A higher {@code --max-txn-ops} does not raise this limit, because each level uses stack.
         */
        public static final int LEVELS_MAX = 129;
    }

    /** A transaction op with no request set. Always rejected, but keeps its position so that errors come in order. */
    record Missing() implements Op {}

    /**
     * One guard of a transaction.
     *
     * @param number the value compared with, for every target but VALUE
     * @param bytes the value compared with for VALUE
     */
    record Compare(Result result, Target target, KeyRange range, long number, Bytes bytes) {
        /** UNRECOGNIZED: a number outside the enum; compares as always true. */
        public enum Result {
            EQUAL,
            GREATER,
            LESS,
            NOT_EQUAL,
            UNRECOGNIZED
        }

        /** UNRECOGNIZED: a number outside the enum; compares as equal. */
        public enum Target {
            VERSION,
            CREATE,
            MOD,
            VALUE,
            LEASE,
            UNRECOGNIZED
        }
    }

    /** @param physical respond only after the old revisions are deleted from the store */
    record Compact(long revision, boolean physical) implements Request {}

    /**
     * @param id chosen by the client, or by the member that proposes (never 0 in a committed entry)
     * @param owner the client's name, which the member that proposes adds; empty = unknown
     */
    record LeaseGrant(long id, long ttlSeconds, String owner) implements Request {
        public LeaseGrant(long id, long ttlSeconds) {
            this(id, ttlSeconds, "");
        }
    }

    record LeaseRevoke(long id) implements Request {}

    /**
     * Sets or clears lease checkpoints. Only a leader proposes it.
     *
     * @param seenIndex the leader's applied index; leases granted or renewed after it are not affected
     */
    record LeaseCheckpoint(long seenIndex, List<Checkpoint> checkpoints) implements Request {}

    /** Raises, clears or lists alarms; listing goes through the log like the rest. */
    record Alarm(Action action, long memberId, AlarmType type) implements Request {
        public enum Action {
            GET,
            ACTIVATE,
            DEACTIVATE
        }
    }

    /** UNRECOGNIZED: a number outside the enum, which no alarm has. */
    enum AlarmType {
        NONE,
        NOSPACE,
        CORRUPT,
        UNRECOGNIZED
    }

    /** About users, roles and tokens; see {@link AuthRequest}. */
    sealed interface Auth extends Request permits AuthRequest {}

    /** About following another cluster; see {@link StandbyRequest}. */
    sealed interface Standby extends Request permits StandbyRequest {}

    /** A member publishes its name and client URLs after it starts. */
    record PublishMember(long memberId, String name, List<String> clientUrls) implements Request {}

    /**
     * The leader sets the version (such as {@code 3.7.0}) and the protocol that all members support. A protocol lower
     * than the current one is ignored.
     */
    record SetClusterVersion(String version, Protocol protocol) implements Request {
        /** Leaves the protocol unchanged. */
        public SetClusterVersion(String version) {
            this(version, Protocol.FIRST);
        }
    }

    /** Enables or cancels a downgrade. */
    record SetDowngrade(Downgrade downgrade) implements Request {}

    record ReportBackup(LastBackup backup) implements Request {}

    /** Changes the record of lineage. */
    record SetHistory(Step step, Lineage lineage) implements Request {
        public enum Step {
            /** Gives the history this id and record, unless it has an id. */
            NAME,
            /** Begins a forced history with this id, index and time, and raises the revision by its bump. */
            FORCE,
            /** Names the source of a standby, which a promotion makes its parent. */
            FOLLOW
        }
    }

    /** Pauses or resumes autopilot on all members. */
    record PauseAutopilot(boolean isPaused) implements Request {}
}
