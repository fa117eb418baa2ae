package dev.akkad.sim;

import dev.akkad.member.MemberSettings;
import dev.akkad.member.QueueLimits;
import dev.akkad.member.node.HostedMember;
import dev.akkad.raft.RaftEvent;
import java.util.List;

/** The limits that a run gives its members, and the checks that no queue or buffer exceeds them. */
final class Bounds {
    /** The memory budget for responses: any list fits, a transaction that reads all keys 100 times does not. */
    static final long ANSWER_BYTES_MAX = 64 << 10;

    static final int TXN_OPS_MAX = 128;

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final long LOG_BYTES_MAX = 16L << 20;

    /** The largest entry that a simulated client writes. The entry that reaches a limit may overshoot it. */
    private static final long ENTRY_BYTES_MAX = 2500;

    /** A log is full at eight times its compaction threshold; a follower may hold a leader's full log on top. */
    private static final int LOG_MULTIPLE = 16;

    private final Findings findings;
    private final MemberSettings.Limits limits;

    Bounds(Options options, Findings findings) {
        int scale = options.count(Setting.QUEUES);
        this.findings = findings;
        this.limits = new MemberSettings.Limits(
                options.of(Setting.QUOTA_BYTES),
                REQUEST_BYTES_MAX,
                TXN_OPS_MAX,
                options.of(Setting.SNAPSHOT_ENTRIES),
                options.of(Setting.CATCH_UP_ENTRIES),
                scale == 0 ? LOG_BYTES_MAX : 4096L * scale,
                scale == 0
                        ? QueueLimits.forLog(LOG_BYTES_MAX)
                        : new QueueLimits(
                                16 * scale, 1024L * scale, 16L * scale, 64L * scale, 256 * scale, 4096L * scale));
    }

    MemberSettings.Limits limits() {
        return limits;
    }

    /** Called after each step of a member. */
    void check(String member, HostedMember.Backlog backlog) {
        QueueLimits queues = limits.queues();
        long logBytesMax = LOG_MULTIPLE * limits.logBytesMax();
        check(member, "waiting requests", backlog.requests(), queues.requests());
        check(member, "queued writes", backlog.queuedProposals(), queues.requests());
        check(member, "bytes of waiting writes", backlog.proposalBytes(), queues.proposalBytes() + ENTRY_BYTES_MAX);
        check(member, "bytes in its log, unapplied entries included", backlog.logBytes(), logBytesMax);
        check(member, "applied bytes not in its store", backlog.unstoredBytes(), queues.unstoredBytes() + logBytesMax);
    }

    void checkJournalWrite(String member, List<RaftEvent> events) {
        long bytes = 0;
        for (RaftEvent event : events) {
            if (event instanceof RaftEvent.EntriesAppended appended) {
                bytes += appended.entries().stream()
                        .mapToLong(entry -> entry.data().length())
                        .sum();
            }
        }
        QueueLimits queues = limits.queues();
        check(
                member,
                "bytes in one journal write",
                bytes,
                queues.journalWriteBytes() + queues.batchBytes() + ENTRY_BYTES_MAX);
    }

    void checkAnswer(String member, long bytes) {
        check(member, "bytes in one answer", bytes, ANSWER_BYTES_MAX);
    }

    private void check(String member, String what, long amount, long limit) {
        if (amount > limit) {
            findings.add(Findings.Kind.SAFETY, "%s has %d %s, more than %d".formatted(member, amount, what, limit));
        }
    }
}
