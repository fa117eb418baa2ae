package dev.akkad.member.runtime.settings;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.runtime.time.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member's configuration; validated when the flags are parsed, and checked again here.
 *
 * @param name member name, published when it starts
 * @param founding the initial cluster, used only while the data directory is new; empty: the member joins a running
 *     cluster and learns the membership from it
 * @param clientUrls the advertised client URLs
 * @param auth authentication settings
 * @param reconfiguration how the membership may change
 */
public record MemberSettings(
        String name,
        Path dataDir,
        long clusterId,
        long memberId,
        List<MemberRecord> founding,
        List<String> clientUrls,
        Timing timing,
        Limits limits,
        AutoCompaction autoCompaction,
        Maintenance upkeep,
        AuthSettings auth,
        Reconfiguration reconfiguration) {

    /** Founders are dialled before the store is open, and the flags may still have http where it has https. */
    public MemberSettings withFoundersAt(Map<Long, List<String>> peerUrls) {
        List<MemberRecord> moved = founding.stream()
                .map(founder -> founder.withPeerUrls(peerUrls.getOrDefault(founder.id(), founder.peerUrls())))
                .toList();
        return new MemberSettings(
                name,
                dataDir,
                clusterId,
                memberId,
                moved,
                clientUrls,
                timing,
                limits,
                autoCompaction,
                upkeep,
                auth,
                reconfiguration);
    }

    /**
     * @param tick granularity of Raft's time; a heartbeat and an election timeout are whole numbers of it
     * @param watchProgress interval of automatic progress notifications
     * @param slowApply requests that take longer to apply are logged
     * @param preVote whether a pre-vote precedes each election
     * @param tickAdvance whether the first election after a start comes sooner
     * @param fastFailover whether a leader whose process has exited is replaced before the election time-out
     * @param peerSilence a silent peer connection is kept at least this long
     */
    public record Timing(
            Duration tick,
            int heartbeatTicks,
            int electionTicks,
            Duration watchProgress,
            Duration slowApply,
            boolean preVote,
            boolean tickAdvance,
            boolean fastFailover,
            boolean mayRunAhead,
            Announcing announcing,
            Duration peerSilence) {
        public Timing(
                Duration tick, int heartbeatTicks, int electionTicks, Duration watchProgress, Duration slowApply) {
            this(
                    tick,
                    heartbeatTicks,
                    electionTicks,
                    watchProgress,
                    slowApply,
                    true,
                    true,
                    true,
                    true,
                    Announcing.WHERE_IT_GAINS,
                    Duration.ZERO);
        }

        public Timing with(boolean isFailoverFast, Announcing when) {
            return new Timing(
                    tick,
                    heartbeatTicks,
                    electionTicks,
                    watchProgress,
                    slowApply,
                    preVote,
                    tickAdvance,
                    isFailoverFast,
                    mayRunAhead,
                    when,
                    peerSilence);
        }

        public Duration electionTimeout() {
            return Durations.times(tick, electionTicks);
        }

        public Duration heartbeatInterval() {
            return Durations.times(tick, heartbeatTicks);
        }

        /** 5 s + 2 × election timeout. */
        public Duration requestTimeout() {
            return Durations.times(electionTimeout(), 2).plusSeconds(5);
        }

        /** ⌈1.5 × election timeout⌉ in seconds. */
        public long leaseTtlSecondsMin() {
            return (electionTimeout().toMillis() * 3 / 2 + 999) / 1000;
        }
    }

    /**
     * @param quotaBytes 0 = none
     * @param snapshotEntries log entries kept at most before the log is compacted
     * @param catchUpEntries entries kept behind the compaction point for slow followers
     * @param logBytesMax size of the log in memory at which it is compacted, whatever the entry count
     * @param sizes what this member takes from its peers; at least {@code requestBytesMax}
     */
    public record Limits(
            long quotaBytes,
            int requestBytesMax,
            int txnOpsMax,
            long snapshotEntries,
            long catchUpEntries,
            long logBytesMax,
            QueueLimits queues,
            SizeLimits sizes,
            Heap heap) {
        public Limits {
            require(
                    requestBytesMax <= sizes.entryBytesMax(),
                    "requestBytesMax: %d (expected: at most %d)",
                    requestBytesMax,
                    sizes.entryBytesMax());
        }

        /** With the production queue limits, and sizes that do not depend on the heap. */
        public Limits(
                long quotaBytes,
                int requestBytesMax,
                int txnOpsMax,
                long snapshotEntries,
                long catchUpEntries,
                long logBytesMax) {
            this(
                    quotaBytes,
                    requestBytesMax,
                    txnOpsMax,
                    snapshotEntries,
                    catchUpEntries,
                    logBytesMax,
                    QueueLimits.forLog(logBytesMax),
                    SizeLimits.ASSUMED,
                    Heap.UNLIMITED);
        }
    }

    /**
     * @param isEnforced whether this member refuses its clients' writes at the limit
     * @param compactionHold for how long a running read may keep compacted revisions from being removed
     */
    public record Heap(HeapPlan plan, boolean isEnforced, Duration compactionHold) {
        public static final Heap UNLIMITED = new Heap(HeapPlan.UNLIMITED, true, Duration.ofMinutes(5));
    }

    /** @param retention PERIODIC: milliseconds; REVISION: revisions to keep; 0 = off */
    public record AutoCompaction(Mode mode, long retention) {
        public static final AutoCompaction OFF = new AutoCompaction(Mode.PERIODIC, 0);

        public enum Mode {
            PERIODIC,
            REVISION
        }
    }

    /**
     * Corruption checks, compaction, defragmentation and lease checkpoints.
     *
     * @param compareFirst whether to run the corruption check before serving
     * @param compareEvery interval of the leader's corruption check; 0 = never
     * @param compareCompactionsEvery interval of the leader's check of compaction hashes; 0 = never
     * @param compactionBatch revisions deleted per batch
     * @param defragmentAbove defragment at startup if more bytes than this can be freed; 0 = never
     * @param leaseCheckpointEvery how often the leader records the remaining TTL of idle leases; 0 = never
     * @param firstBackupWithin how soon the backup of {@code --backup-file} must first report; empty without that flag
     */
    public record Maintenance(
            boolean compareFirst,
            Duration compareEvery,
            Duration compareCompactionsEvery,
            int compactionBatch,
            Duration compactionPause,
            long defragmentAbove,
            Duration leaseCheckpointEvery,
            Optional<Duration> firstBackupWithin) {
        /** etcd's own pace: a thousand revisions, then a pause. */
        public static final int COMPACTION_BATCH = 1000;

        public static final Duration COMPACTION_PAUSE = Duration.ofMillis(10);

        public static final Duration LEASE_CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

        public static final Maintenance DEFAULT = new Maintenance(
                false,
                Duration.ZERO,
                Duration.ZERO,
                COMPACTION_BATCH,
                COMPACTION_PAUSE,
                0,
                Duration.ZERO,
                Optional.empty());

        public Maintenance {
            require(compactionBatch > 0, "compactionBatch: %d (expected: > 0)", compactionBatch);
        }
    }

    /**
     * @param strict refuse changes for which too few members have started or are connected
     * @param learnersMax maximum number of learners
     * @param alone {@code --force-new-cluster}: at startup the member removes all others and keeps its data
     * @param replica {@code --replica}: as a learner it serves clients, and autopilot does not promote it
     */
    public record Reconfiguration(
            boolean strict, int learnersMax, boolean alone, boolean replica, AutopilotSettings autopilot) {
        public static final Reconfiguration DEFAULT = new Reconfiguration(true, 1, false);

        public Reconfiguration(boolean strict, int learnersMax, boolean alone) {
            this(strict, learnersMax, alone, false, AutopilotSettings.OFF);
        }
    }

    /** Whether this member is a replica. The flag counts until {@code machine} lists the member as a voter. */
    public boolean isReplica(@Nullable Machine machine) {
        return reconfiguration.replica()
                && (machine == null
                        || machine.members().stream()
                                .noneMatch(member -> member.id() == memberId && !member.learner()));
    }

    public AutopilotSettings autopilot() {
        return reconfiguration.autopilot();
    }

    /** The journal's Akka persistence ID. */
    public String journalId() {
        return "raft-" + Long.toHexString(memberId);
    }

    public MemberSettings {
        require(memberId != 0, "memberId: %d (expected: not 0)", memberId);
        founding = List.copyOf(founding);
        clientUrls = List.copyOf(clientUrls);
    }
}
