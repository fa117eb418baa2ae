package dev.akkad.base;

import org.jspecify.annotations.Nullable;

/**
 * Bugs on purpose, each in the one place where it could have been made: a judge that never found anybody guilty proves
 * nothing. None is ever in force unless a simulation puts it there, for its own thread.
 *
 * <p>Outside of simulations each question costs one look at a field that never changes.
 */
public enum Defect {
    /** Votes and acknowledgements leave before they are on disk. */
    ACK_BEFORE_FSYNC,
    /** A vote is given without being written down. */
    VOTE_NOT_DURABLE,
    /** A second candidate of a term gets a vote too. */
    VOTE_TWICE,
    /** A candidate gets a vote whatever its log lacks. */
    VOTE_FOR_SHORTER_LOG,
    /** A leader counts itself for what is not on its own disk. */
    LEADER_COUNTS_UNWRITTEN,
    /** A follower applies what is not on its own disk. */
    APPLIES_UNWRITTEN,
    /** One member less than a majority is enough. */
    COMMIT_BY_MINORITY,
    /** Messages of older terms are obeyed. */
    STALE_TERM_OBEYED,
    /** Entries are appended whatever stands before them. */
    APPEND_UNCHECKED,
    /** An append that was overtaken cuts off what came after it. */
    OLD_APPEND_CUTS,
    /** Heartbeats tell of commits that the follower may not have. */
    HEARTBEAT_COMMITS_TOO_FAR,
    /** A write that was under way counts for the entries that replaced its own. */
    OLD_WRITE_COUNTS,
    /** A leader answers reads without asking anybody. */
    READ_UNCONFIRMED,
    /** A new leader answers reads before anything of its own term is committed. */
    READ_BEFORE_OWN_COMMIT,
    /** A read takes the answers to a round that began before it came. */
    READ_JOINS_ROUND,
    /** Rounds of reads are numbered as in a former life. */
    READ_NUMBERS_REUSED,
    /** Every read is answered from what is here. */
    READ_LOCAL,
    /** The last entry is applied once more after a restart. */
    APPLIED_TWICE,
    /** One entry is left out after a restart. */
    ENTRY_FORGOTTEN,
    /** A compare with a key that is not there holds. */
    COMPARE_MISSING_HOLDS,
    /** A watch that goes on somewhere begins one revision late. */
    WATCH_RESUMES_LATE,
    /** A watch that goes on somewhere begins one revision early. */
    WATCH_RESUMES_EARLY,
    /** A watch loses the next revision when the machine is opened anew. */
    WATCH_SKIPS_AT_RESTART,
    /** Progress is announced while events are still to come. */
    PROGRESS_TOO_EARLY,
    /** A lease whose end is on its way may be renewed once more after its manager died. */
    LEASE_REVIVED,
    /** A deposed leader goes on ending leases. */
    LEASE_ENDED_BY_DEPOSED,
    /** A new leader does not give leases their whole time anew. */
    LEASE_NOT_REARMED,
    /** A renewal is acknowledged while a checkpoint says that less is left. */
    CHECKPOINT_NOT_CLEARED,
    /** A follower answers keep-alives itself. */
    LEASE_RENEWED_BY_FOLLOWER,
    /** A lease ends and leaves a key behind. */
    LEASE_LEAVES_KEY,
    /** A snapshot has no leases in it. */
    SNAPSHOT_WITHOUT_LEASES,
    /** What is read from the journal is not checked. */
    CHECKSUM_IGNORED,
    /** A member makes itself known before anything of it is on its disk. */
    PUBLISHED_UNWRITTEN,
    /** A leader begins a change of the membership while another one is under way. */
    CHANGES_OVERLAP,
    /** What a learner has counts like what a voter has. */
    LEARNER_COUNTS,
    /** The log's decoder reads fewer levels of transactions than were accepted. */
    ENTRY_TOO_DEEP,
    /** The answer to a write is read whole, whoever waits for it and whatever it takes. */
    ANSWER_UNBOUNDED,
    /** All that gathers during one write of the journal becomes one record. */
    JOURNAL_WRITE_UNBOUNDED,
    /** The log grows while the store stands still. */
    LOG_UNBOUNDED,
    /** Requests that timed out stay in their queues until there is a leader. */
    EXPIRED_STAY_QUEUED,
    /** A member goes on after one of its actors met an Error. */
    ERROR_UNNOTICED,
    /** The store's writer forgets at a restart that batches wait. */
    WRITER_FORGETS,
    /** A leader does not hear that the sender of a snapshot has died. */
    SENDER_UNWATCHED,
    /** Reads in a ReadIndex round are lost with RaftMember. */
    READS_DIE_WITH_RAFT,
    /** Reads that wait for their index are lost with KeyspaceActor. */
    READS_DIE_WITH_KEYSPACE,
    /** A physical compaction is not answered once KeyspaceActor has died. */
    COMPACTION_FORGOTTEN,
    /** A leader whose journal hangs goes on leading. */
    HANGING_DISK_LEADS,
    /** A leader whose store takes no writes goes on leading. */
    STUCK_STORE_LEADS,
    /** A founder with an empty disk takes part when the others are slow to say whether they know it. */
    FOUNDS_UNANSWERED,
    /** Writes that were lost with a change of the leader are left to their time-out. */
    PROPOSALS_STAY_LOST,
    /** The renewal of a lease waits until the leader has applied everything, while its end does not. */
    RENEWAL_AWAITS_APPLY,
    /** Until the store is open, anybody may list leases. */
    UNGUARDED_AT_START,
    /** A member that was forced to be alone removes the others whenever RaftMember starts again. */
    FORCED_ALONE_AGAIN,
    /** A removed member ends before those who stay know of it. */
    REMOVED_LEAVES_EARLY,
    /** The log is compacted past a change of voters that is not confirmed. */
    UNCONFIRMED_CHANGE_COMPACTED,
    /** A leader hands over to the longest log, whether its member answers or not. */
    HEIR_UNHEARD,
    /** A new RaftMember does not ask to be woken for reads. */
    READS_WAKE_NOBODY,
    /** An actor is restarted however often it fails. */
    RESTARTS_UNLIMITED,
    /** A watcher that a compaction has overtaken goes on without former values. */
    WATCH_LOSES_FORMER_VALUES,
    /** A progress request waits for watches that were created after it. */
    PROGRESS_AWAITS_NEW_WATCH,
    /** A renewal is answered with the revision at its end. */
    RENEWAL_REVISION_LATE,
    /** Members compare their keys, and not leases, users, alarms or members. */
    KEYS_COMPARED_ALONE,
    /** A member that lags gives no hash until it has caught up. */
    HASH_AWAITS_APPLY,
    /** Entries that the receiver of a snapshot needs next are dropped when memory runs short. */
    OVERFLOW_DROPPED;

    /** Never true but in a process that simulates. */
    private static boolean anyIsOn;

    private static final ThreadLocal<@Nullable Defect> ON = new ThreadLocal<>();

    /** Whether what runs on this thread has this bug. */
    public boolean isOn() {
        return anyIsOn && ON.get() == this;
    }

    /** Whether it makes clients wait in vain, rather than tell them anything wrong. */
    public boolean stalls() {
        return switch (this) {
            case ENTRY_TOO_DEEP,
                    WRITER_FORGETS,
                    SENDER_UNWATCHED,
                    READS_DIE_WITH_RAFT,
                    READS_DIE_WITH_KEYSPACE,
                    COMPACTION_FORGOTTEN,
                    HANGING_DISK_LEADS,
                    STUCK_STORE_LEADS,
                    PROPOSALS_STAY_LOST,
                    HEIR_UNHEARD,
                    READS_WAKE_NOBODY,
                    RESTARTS_UNLIMITED,
                    PROGRESS_AWAITS_NEW_WATCH,
                    HASH_AWAITS_APPLY,
                    OVERFLOW_DROPPED -> true;
            default -> false;
        };
    }

    /** From now on what runs on this thread has this bug, and no other; null = it has none. For simulations only. */
    public static void onThisThread(@Nullable Defect defect) {
        if (defect == null) {
            ON.remove();
        } else {
            anyIsOn = true;
            ON.set(defect);
        }
    }

    /** As it is written on a command line. */
    public String key() {
        return Keys.of(this);
    }

    /** The defect that is written so. */
    public static Defect named(String key) {
        return Keys.named(Defect.class, key, "a mutant");
    }
}
