package dev.akkad.base;

import org.jspecify.annotations.Nullable;

/**
 * Deliberate bugs (mutants) that prove that the simulation's checks can fail. Each is switched on at the one place in
 * the production code where the mistake could be made, which is why this enum is not test code. Only a simulation
 * enables one, and only for its own thread.
 *
 * <p>Outside a simulation, {@link #isOn} costs one read of a field that never changes.
 */
public enum Defect {
    /** Votes and acknowledgements are sent before they are on disk. */
    ACK_BEFORE_FSYNC,
    /** A vote is granted without being persisted. */
    VOTE_NOT_DURABLE,
    /** A second candidate of a term gets a vote too. */
    VOTE_TWICE,
    /** A candidate gets a vote even if its log is behind. */
    VOTE_FOR_SHORTER_LOG,
    /** A leader counts itself for what is not on its own disk. */
    LEADER_COUNTS_UNWRITTEN,
    /** A follower applies what is not on its own disk. */
    APPLIES_UNWRITTEN,
    /** One member less than a majority is enough. */
    COMMIT_BY_MINORITY,
    /** Messages of older terms are accepted. */
    STALE_TERM_OBEYED,
    /** No fence is written, so a member that restarts with uncommitted entries needs a majority to serve. */
    NEVER_FENCED,
    /** A restarted member serves from its store, before it has applied the journal's tail. */
    SERVES_BEFORE_RECOVERY,
    /** The leader trusts the member that forwards a call to have authorized it. */
    FORWARDED_CALLS_TRUSTED,
    /** A new member serves from its empty store. */
    SERVES_BEFORE_PUBLICATION,
    /** Entries are appended without checking the previous index and term. */
    APPEND_UNCHECKED,
    /** A delayed append truncates the entries that arrived after it. */
    OLD_APPEND_CUTS,
    /** Heartbeats carry a commit index beyond the follower's match index. */
    HEARTBEAT_COMMITS_TOO_FAR,
    /** A pending write counts for the entries that replaced its own. */
    OLD_WRITE_COUNTS,
    /** A leader answers reads without confirming its leadership. */
    READ_UNCONFIRMED,
    /** A new leader answers reads before anything of its own term is committed. */
    READ_BEFORE_OWN_COMMIT,
    /** A read joins a heartbeat round that started before it arrived. */
    READ_JOINS_ROUND,
    /** Read rounds reuse the numbers of a previous incarnation. */
    READ_NUMBERS_REUSED,
    /** Every read is answered from local state. */
    READ_LOCAL,
    /** The last entry is applied once more after a restart. */
    APPLIED_TWICE,
    /** One entry is left out after a restart. */
    ENTRY_FORGOTTEN,
    /** A compare against a missing key succeeds. */
    COMPARE_MISSING_HOLDS,
    /** A resumed watch starts one revision late. */
    WATCH_RESUMES_LATE,
    /** A resumed watch starts one revision early. */
    WATCH_RESUMES_EARLY,
    /** A watch loses the next revision when the state machine is reopened. */
    WATCH_SKIPS_AT_RESTART,
    /** Progress is announced while events are still to come. */
    PROGRESS_TOO_EARLY,
    /** A lease that is being revoked can be renewed again after its manager restarts. */
    LEASE_REVIVED,
    /** A deposed leader keeps expiring leases. */
    LEASE_ENDED_BY_DEPOSED,
    /** A new leader does not reset leases to their full TTL. */
    LEASE_NOT_REARMED,
    /** A renewal is acknowledged while a checkpoint still records a shorter remaining TTL. */
    CHECKPOINT_NOT_CLEARED,
    /** A follower answers keep-alives itself. */
    LEASE_RENEWED_BY_FOLLOWER,
    /** A lease ends and leaves a key behind. */
    LEASE_LEAVES_KEY,
    /** A snapshot has no leases in it. */
    SNAPSHOT_WITHOUT_LEASES,
    /** Journal checksums are not verified. */
    CHECKSUM_IGNORED,
    /** A member publishes its attributes before it has written anything to disk. */
    PUBLISHED_UNWRITTEN,
    /** A leader begins a change of the membership while another one is under way. */
    CHANGES_OVERLAP,
    /** A connection that has fallen silent is never dialled anew. */
    SILENT_CONNECTION_KEPT,
    /** A peer that does not greet is dialled again and again, and gets nothing by Artery. */
    FORMER_RELEASE_NOT_SERVED,
    /** A learner's replica counts toward the quorum. */
    LEARNER_COUNTS,
    /** The log's decoder reads fewer levels of transactions than were accepted. */
    ENTRY_TOO_DEEP,
    /** A write's response is built in full, regardless of its size and of whether a client is waiting. */
    ANSWER_UNBOUNDED,
    /** All events that accumulate during one journal write become a single record. */
    JOURNAL_WRITE_UNBOUNDED,
    /** The log grows while the store is stalled. */
    LOG_UNBOUNDED,
    /** Requests that timed out stay in their queues until there is a leader. */
    EXPIRED_STAY_QUEUED,
    /** A member keeps running after one of its actors throws an Error. */
    ERROR_UNNOTICED,
    /** The store's writer forgets its queued batches when it restarts. */
    WRITER_FORGETS,
    /** A leader does not notice that a snapshot sender has died. */
    SENDER_UNWATCHED,
    /** Reads in a ReadIndex round are lost with RaftMember. */
    READS_DIE_WITH_RAFT,
    /** Reads that wait for their index are lost with KeyspaceActor. */
    READS_DIE_WITH_KEYSPACE,
    /** A physical compaction is not answered once KeyspaceActor has died. */
    COMPACTION_FORGOTTEN,
    /** A leader whose journal hangs stays leader. */
    HANGING_DISK_LEADS,
    /** A leader whose store accepts no writes stays leader. */
    STUCK_STORE_LEADS,
    /** A founding member with an empty disk participates before a majority has answered the founding check. */
    FOUNDS_UNANSWERED,
    /** Writes lost in a leader change are left to time out. */
    PROPOSALS_STAY_LOST,
    /** Lease renewal waits until the leader has applied everything, while lease expiry does not. */
    RENEWAL_AWAITS_APPLY,
    /** Until the store is open, unauthenticated clients may list leases. */
    UNGUARDED_AT_START,
    /** With force-new-cluster, every restart of RaftMember removes the other members again. */
    FORCED_ALONE_AGAIN,
    /** A removed member shuts down before its removal is confirmed. */
    REMOVED_LEAVES_EARLY,
    /** The log is compacted past a change of voters that is not confirmed. */
    UNCONFIRMED_CHANGE_COMPACTED,
    /** A leader transfers leadership to the longest log even if that member is unresponsive. */
    HEIR_UNHEARD,
    /** A follower whose disk was slow for one tick waits a second election timeout before it campaigns. */
    SLOW_SYNC_RESTARTS_WAIT,
    /** A member that is loading its store campaigns as early as the others. */
    LOADING_CAMPAIGNS,
    /** A member that is loading its store accepts a leadership transfer. */
    LOADING_INHERITS,
    /** A leader that is loading its store stays leader although another member could serve. */
    LOADING_LEADS,
    /** The initial corruption check begins anew with each snapshot that is adopted. */
    SNAPSHOT_RESTARTS_CHECK,
    /** A new RaftMember does not ask to be woken for reads. */
    READS_WAKE_NOBODY,
    /** An actor is restarted however often it fails. */
    RESTARTS_UNLIMITED,
    /** A watcher overtaken by a compaction continues without previous values. */
    WATCH_LOSES_FORMER_VALUES,
    /** A progress request waits for watches that were created after it. */
    PROGRESS_AWAITS_NEW_WATCH,
    /** A renewal's response carries the revision at its completion instead of at its arrival. */
    RENEWAL_REVISION_LATE,
    /** The corruption check compares only keys, not leases, users, alarms or members. */
    KEYS_COMPARED_ALONE,
    /** A member that lags gives no hash until it has caught up. */
    HASH_AWAITS_APPLY,
    /** Entries that the receiver of a snapshot needs next are dropped when memory runs short. */
    OVERFLOW_DROPPED,
    /** A snapshot transfer fails at the first lost chunk, and the next begins at byte 0. */
    TRANSFER_RESTARTS,
    /** A snapshot's window does not grow with bandwidth and delay. */
    SNAPSHOT_WINDOW_FIXED,
    /** A snapshot transfer is given up while the receiver syncs it. */
    FINAL_SYNC_NOT_AWAITED,
    /** After a lost InstallSnapshot the store is sent again. */
    INSTALL_NOT_REPEATED,
    /** The entries after a snapshot are given up when the follower pauses for an election time-out. */
    PIN_ENDS_IN_PAUSE,
    /** They are given up once the follower has what the log held when the snapshot was delivered. */
    PIN_ENDS_WHILE_BEHIND,
    /** A log that exceeds its size is trimmed as far as the store holds it. */
    TRIM_WITHOUT_RESERVE,
    /** A log that exceeds its size is trimmed past a follower that was heard a moment ago. */
    TRIM_IGNORES_FOLLOWERS,
    /** Entries from the overflow file are sent again until they are acknowledged. */
    OVERFLOW_REPEATED,
    /** Entries from the overflow file are sent one append for each round trip. */
    OVERFLOW_WITHOUT_WINDOW,
    /** Reads that are confirmed while a snapshot replaces KeyspaceActor are lost. */
    READS_LOST_IN_ADOPTION,
    /** A re-elected leader waits for one more write before it commits a change that it has already recorded. */
    NOTED_CHANGE_AWAITS_WRITE,
    /** Renewals pass through a reader, and a reader that throws an Error stays dead while its member runs on. */
    RENEWAL_AWAITS_DEAD_READER,
    /** A new leader arms leases before it has applied the first entry of its term. */
    LEASE_ARMED_EARLY,
    /** A lease is revoked while a renewal that arrived in time waits for a quorum. */
    LEASE_ENDED_IN_RENEWAL,
    /** A watch that is created before the store is open is cancelled. */
    WATCH_REFUSED_AT_START,
    /** Every new leader arms a lease with the remaining TTL that was imported from etcd. */
    IMPORTED_CHECKPOINT_TRUSTED,
    /** The feature gate LeaseCheckpoint has no effect: every election gives a lease its full TTL again. */
    CHECKPOINT_GATE_IGNORED,
    /** A follower keeps a committed entry whose term differs from the leader's, and runs on. */
    DIVERGENCE_UNNOTICED,
    /** A revision that a list misses in a replaced store counts as a broken invariant. */
    REPLACED_STORE_FATAL,
    /** A commit notice is sent ahead of the entries that it builds on. */
    NOTICE_OVERTAKES_ENTRIES,
    /** Previous values do not count towards the memory of the watch hub. */
    HUB_IGNORES_FORMER_BYTES,
    /** Previous values do not count towards the size of a read from history. */
    HISTORY_IGNORES_FORMER_BYTES,
    /** A join walks all recent revisions, however few it has missed. */
    JOIN_WALKS_EVERYTHING,
    /** A stream has room for fewer events than it has watches, so they leave and join the hub with each put. */
    WATCHES_OUTNUMBER_ROOM;

    /** True only in a process that runs a simulation. */
    private static boolean anyIsOn;

    private static final ThreadLocal<@Nullable Defect> ON = new ThreadLocal<>();

    /** Whether this bug is enabled on the current thread. */
    public boolean isOn() {
        return anyIsOn && ON.get() == this;
    }

    /** Whether it breaks liveness (clients wait in vain) rather than safety (clients get wrong results). */
    public boolean stalls() {
        return switch (this) {
            case ENTRY_TOO_DEEP,
                    SILENT_CONNECTION_KEPT,
                    FORMER_RELEASE_NOT_SERVED,
                    WRITER_FORGETS,
                    SENDER_UNWATCHED,
                    READS_DIE_WITH_RAFT,
                    READS_DIE_WITH_KEYSPACE,
                    COMPACTION_FORGOTTEN,
                    HANGING_DISK_LEADS,
                    STUCK_STORE_LEADS,
                    PROPOSALS_STAY_LOST,
                    HEIR_UNHEARD,
                    SLOW_SYNC_RESTARTS_WAIT,
                    LOADING_CAMPAIGNS,
                    LOADING_INHERITS,
                    LOADING_LEADS,
                    SNAPSHOT_RESTARTS_CHECK,
                    READS_WAKE_NOBODY,
                    RESTARTS_UNLIMITED,
                    PROGRESS_AWAITS_NEW_WATCH,
                    HASH_AWAITS_APPLY,
                    OVERFLOW_DROPPED,
                    TRANSFER_RESTARTS,
                    SNAPSHOT_WINDOW_FIXED,
                    FINAL_SYNC_NOT_AWAITED,
                    INSTALL_NOT_REPEATED,
                    PIN_ENDS_IN_PAUSE,
                    PIN_ENDS_WHILE_BEHIND,
                    TRIM_WITHOUT_RESERVE,
                    TRIM_IGNORES_FOLLOWERS,
                    OVERFLOW_REPEATED,
                    OVERFLOW_WITHOUT_WINDOW,
                    READS_LOST_IN_ADOPTION,
                    NOTED_CHANGE_AWAITS_WRITE,
                    NOTICE_OVERTAKES_ENTRIES,
                    JOIN_WALKS_EVERYTHING,
                    WATCHES_OUTNUMBER_ROOM -> true;
            default -> false;
        };
    }

    /** Enables this bug, and no other, on the current thread; null disables it. For simulations only. */
    public static void onThisThread(@Nullable Defect defect) {
        if (defect == null) {
            ON.remove();
        } else {
            anyIsOn = true;
            ON.set(defect);
        }
    }

    /** The name used on the command line. */
    public String key() {
        return Keys.of(this);
    }

    /** The defect with this command-line name. */
    public static Defect named(String key) {
        return Keys.named(Defect.class, key, "a mutant");
    }
}
