package dev.akkad.sim.invariants;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.member.HostedMember;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.health.meter.WatchMeters;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.raft.Message;
import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.RaftEvent;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The limits that a run gives its members, and the checks that no queue, buffer or effort exceeds them. */
public final class Bounds {
    /** Short, so that a run can outlast it. */
    private static final Duration COMPACTION_HOLD = Duration.ofSeconds(3);

    /** The memory budget for responses: any list fits, a transaction that reads all keys 100 times does not. */
    public static final long ANSWER_BYTES_MAX = 64 << 10;

    public static final int TXN_OPS_MAX = 128;

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final long LOG_BYTES_MAX = 16L << 20;

    /** The largest entry that a simulated client writes. The entry that reaches a limit may overshoot it. */
    private static final long ENTRY_BYTES_MAX = 2500;

    /** A log is full at eight times its compaction threshold; a follower may hold a leader's full log on top. */
    private static final int LOG_MULTIPLE = 16;

    private static final long HUB_BYTES_MAX = 8L << 20;
    private static final long WATCH_BATCH_BYTES_MAX = 512 << 10;

    /** Counting what a watch hub retains is too slow for every step. */
    private static final long HUB_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, Long> hubDueNanos = new HashMap<>();
    private final Findings findings;
    private final MemberSettings.Limits limits;

    public Bounds(Options options, Findings findings) {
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
                                16 * scale, 1024L * scale, 16L * scale, 64L * scale, 256 * scale, 4096L * scale),
                SizeLimits.ASSUMED,
                new MemberSettings.Heap(HeapPlan.UNLIMITED, true, COMPACTION_HOLD));
    }

    public MemberSettings.Limits limits() {
        return limits;
    }

    /** Called after each step of a member. */
    public void check(String member, HostedMember.Backlog backlog) {
        QueueLimits queues = limits.queues();
        long logBytesMax = LOG_MULTIPLE * limits.logBytesMax();
        int requestsMax = queues.requests() + queues.reservedDeletes();
        long writeBytesMax = queues.proposalBytes() + (1L + queues.reservedDeletes()) * ENTRY_BYTES_MAX;
        check(member, "waiting requests", backlog.requests(), requestsMax);
        check(member, "queued writes", backlog.queuedProposals(), requestsMax);
        check(member, "bytes of waiting writes", backlog.proposalBytes(), writeBytesMax);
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

    /** Called after each step of a member. */
    public void checkHub(String member, long nowNanos, WatchMeters watches) {
        if (nowNanos < hubDueNanos.getOrDefault(member, 0L)) {
            return;
        }
        hubDueNanos.put(member, nowNanos + HUB_INTERVAL_NANOS);
        WatchMeters.HubLoad load = watches.hubLoad();
        check(member, "bytes in its watch hub", load.retainedBytes(), HUB_BYTES_MAX);
        if (load.walkedRevisions() > load.missedRevisions()) {
            findings.add(
                    Findings.Kind.LIVENESS,
                    "to catch up, the watchers of %s went through %d revisions, although they had missed only %d"
                            .formatted(member, load.walkedRevisions(), load.missedRevisions()));
        }
    }

    /** A revision is never split, so only a response with several of them has a limit. */
    public void checkWatchResponse(String member, WatchResponse response) {
        List<WatchEvent> events = response.events();
        if (events.size() > 1 && revision(events.get(0)) != revision(events.get(events.size() - 1))) {
            long bytes = events.stream().mapToLong(WatchEvent::bytes).sum();
            check(member, "bytes in one watch response", bytes, WATCH_BATCH_BYTES_MAX);
        }
    }

    private static long revision(WatchEvent event) {
        return event.event().revision().main();
    }

    /**
     * The appends of one payload must be in the order in which the leader made them, which their commit indexes show.
     * A follower refuses one that has overtaken its predecessor, and the leader then sends its whole window again.
     */
    public void checkPayload(String member, List<Message> messages) {
        AppendRequest before = null;
        for (Message message : messages) {
            if (message instanceof AppendRequest append) {
                if (before != null && before.term() == append.term() && before.commit() > append.commit()) {
                    findings.add(
                            Findings.Kind.LIVENESS,
                            "%s got the append after index %d ahead of the older one after index %d"
                                    .formatted(member, before.prevIndex(), append.prevIndex()));
                }
                before = append;
            }
        }
    }

    public void checkAnswer(String member, long bytes) {
        check(member, "bytes in one answer", bytes, ANSWER_BYTES_MAX);
    }

    private void check(String member, String what, long amount, long limit) {
        if (amount > limit) {
            findings.add(
                    Findings.Kind.SAFETY, "%s has %d %s, but the limit is %d".formatted(member, amount, what, limit));
        }
    }
}
