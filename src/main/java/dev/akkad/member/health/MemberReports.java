package dev.akkad.member.health;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.member.client.admission.HeapRoom;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.health.meter.Elections;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.meter.PortMeters;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.autopilot.Admissions;
import dev.akkad.member.membership.version.Build;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.store.records.CheckpointStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Makes this member's {@link MemberReport}. Thread-safe. */
public final class MemberReports {

    private static final int TEXT_CHARS_MAX = 500;

    /** A burst fills a budget for a moment, and is no finding. */
    private static final long FULL_BUDGET_MILLIS = 3000;

    private static final long STALLS_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long COUNT_KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** The part of a report whose changes the peers learn at once. Cheap to make. */
    record Summary(
            String role,
            long leader,
            boolean diskFull,
            List<Long> heard,
            String pageUrl,
            boolean stuck,
            boolean leaderless,
            long failedGuards,
            long roughRoomBytes,
            long roughHeapDataBytes,
            Optional<Budget> fullBudget) {}

    private record Totals(long reads, PortMeters.Calls calls, long atNanos) {}

    private record Load(long mailbox, Totals before, Totals after) {
        long increase(ToLongFunction<Totals> total) {
            return total.applyAsLong(after) - total.applyAsLong(before);
        }

        /** Not rounded to 0, so that a single error shows. */
        long perSecond(ToLongFunction<Totals> total) {
            long count = increase(total);
            return count == 0 ? 0 : Math.max(1, Math.round(1e9 * count / increase(Totals::atNanos)));
        }

        long percentileMicros(double percent) {
            return after.calls()
                    .latencies()
                    .percentileMicros(percent, before.calls().latencies());
        }

        long latencyMicros() {
            long nanos = increase(totals -> totals.calls().nanos());
            return TimeUnit.NANOSECONDS.toMicros(
                    nanos / Math.max(1, increase(totals -> totals.calls().timed())));
        }
    }

    public final ProgressTracker progress;

    private final MemberContext member;
    private volatile LongSupplier loginWait = () -> 0;
    private final Admissions admissions;
    private final HeapRoom heapRoom;
    private final long startedMillis;
    private volatile Supplier<Map<String, Long>> mailboxes = Map::of;
    private volatile @Nullable Load counted;
    private volatile String pageUrl = "";

    public MemberReports(MemberContext member, Admissions admissions, HeapRoom heapRoom) {
        this.heapRoom = heapRoom;
        this.admissions = admissions;
        this.member = member;
        this.progress = new ProgressTracker(member);
        this.startedMillis = member.env().clock().monotonicMillis();
    }

    public void mailboxes(Supplier<Map<String, Long>> current) {
        mailboxes = current;
    }

    /** Tells the others' pages where this member's is. */
    public void pageUrl(String url) {
        pageUrl = url;
    }

    Summary summary() {
        RaftView view = member.raftState().view();
        ProgressTracker.Waits waits = progress.sample();
        return new Summary(
                member.opening().isOpen() ? member.raftState().tail().roleText(view.learner()) : MemberReport.STARTING,
                view.leader(),
                member.machineState().spaceLow(),
                member.peers()
                        .filter(this::isHeard)
                        .limit(MemberReport.HEARD_MAX)
                        .toList(),
                cut(pageUrl),
                waits.stuckMillis() >= MemberReport.STUCK_MILLIS
                        || waits.storeStuckMillis() >= MemberReport.STORE_STUCK_MILLIS,
                leaderlessMillis()
                        > member.env().settings().timing().electionTimeout().toMillis(),
                member.env().meters().ports().failedGuards(),
                roughly(roomBytes()),
                roughHeapDataBytes(),
                member.env().heap().fullBudget().filter(full -> waits.fullBudgetMillis() >= FULL_BUDGET_MILLIS));
    }

    /** Near the limit the peers' refusals depend on it, and must end soon after a compaction. */
    private long roughHeapDataBytes() {
        HeapPlan plan = member.env().heap().plan();
        long bytes = member.env().heap().dataBytes();
        return bytes - bytes % (plan.limitBytes() / (plan.isNearLimit(bytes) ? 1024 : 16));
    }

    /** Within a quarter, which is less than the share of one of three members. */
    private static long roughly(long bytes) {
        return bytes - bytes % Math.max(1, Long.highestOneBit(bytes) / 4);
    }

    private long roomBytes() {
        return member.peerState().deleteRoom.reportedBytes(member.machineState().machine());
    }

    private long leaderlessMillis() {
        MemberEnvironment env = member.env();
        return env.meters()
                .raft()
                .elections
                .leaderlessMillis(startedMillis, env.clock().monotonicMillis());
    }

    public MemberReport own() {
        long now = member.env().clock().monotonicNanos();
        return report(member.env(), now, load(now), summary(), progress.sample());
    }

    private MemberReport report(
            MemberEnvironment env, long now, Load load, Summary summary, ProgressTracker.Waits waits) {
        MemberMeters meters = env.meters();
        MachineState machine = member.machineState();
        RaftView view = member.raftState().view();
        LogTail tail = member.raftState().tail();
        CheckpointStore store = machine.store();
        Machine loaded = machine.machine();
        long nowMillis = env.clock().monotonicMillis();
        List<Elections.Election> elections = meters.raft().elections.recent(nowMillis);
        Elections.Election last = elections.isEmpty() ? null : elections.get(elections.size() - 1);
        AutopilotLog.Wait wait = meters.autopilot().longestWait(env.clock().wallMillis());
        return new MemberReport(
                /* role= */ summary.role(),
                /* term= */ view.term(),
                /* leader= */ summary.leader(),
                /* committed= */ view.committed(),
                /* applied= */ machine.appliedIndex(),
                /* durable= */ tail.durable(),
                /* lastIndex= */ tail.lastIndex(),
                /* lastTerms= */ tail.lastTerms(),
                /* revision= */ member.opening().isOpen() ? machine.revision() : 0,
                /* sizeBytes= */ store == null ? 0 : store.sizeBytes(),
                /* quotaBytes= */ env.settings().limits().quotaBytes(),
                /* diskFull= */ summary.diskFull(),
                /* syncMicros= */ TimeUnit.NANOSECONDS.toMicros(
                        meters.raft().recentSyncs.percentile99(now)),
                /* mailbox= */ load.mailbox(),
                /* slowWatchers= */ meters.watches().slowWatchers.sum(),
                /* heard= */ summary.heard(),
                /* stalls= */ cut(meters.pauses().during(now, STALLS_NANOS)),
                /* pageUrl= */ summary.pageUrl(),
                /* version= */ Build.VERSION,
                /* priority= */ env.settings().autopilot().leaderPriority(),
                /* replica= */ view.learner()
                        && env.settings().reconfiguration().replica(),
                /* lag= */ Math.max(0, progress.committed() - machine.appliedIndex()),
                /* readsPerSecond= */ load.perSecond(Totals::reads),
                /* watchers= */ meters.watches().watchers.sum(),
                /* uptimeMillis= */ Math.max(1, env.clock().monotonicMillis() - startedMillis),
                /* callsPerSecond= */ load.perSecond(totals -> totals.calls().ended()),
                /* errorsPerSecond= */ load.perSecond(totals -> totals.calls().failed()),
                /* latencyMicros= */ load.latencyMicros(),
                /* keys= */ meters.keys().live(),
                /* liveBytes= */ loaded == null ? 0 : loaded.liveBytes(),
                /* inUseBytes= */ store == null ? 0 : store.sizeInUseBytes(),
                /* stuckMillis= */ waits.stuckMillis(),
                /* storeStuckMillis= */ waits.storeStuckMillis(),
                /* leaderlessMillis= */ leaderlessMillis(),
                /* slowWatchersMillis= */ waits.slowWatchersMillis(),
                /* elections= */ elections.size(),
                /* clientCertificateExpiry= */ expiryIfDue(PortMeters.Port.CLIENT),
                /* peerCertificateExpiry= */ expiryIfDue(PortMeters.Port.PEER),
                /* lastElectionTerm= */ last == null ? 0 : last.term(),
                /* lastElectionAgeMillis= */ last == null ? 0 : nowMillis - last.atMillis(),
                /* filesAside= */ meters.autopilot().hasFilesAside(),
                /* lacksJoinCredentials= */ admissions.lacksCredentials(),
                /* autopilotWaitMillis= */ wait.millis(),
                /* autopilotWait= */ cut(wait.reason()),
                /* failedGuards= */ summary.failedGuards(),
                /* roomBytes= */ roomBytes(),
                /* medianMicros= */ load.percentileMicros(50),
                /* p99Micros= */ load.percentileMicros(99),
                /* heapBytes= */ env.heap().plan().heapBytes(),
                /* heapDataBytes= */ env.heap().dataBytes(),
                /* enforcesHeap= */ loaded != null && heapRoom.isEnforced(),
                /* loginWaitMillis= */ loginWait.getAsLong(),
                /* fullBudget= */ cut(
                        summary.fullBudget().map(env.heap()::describe).orElse("")));
    }

    private long expiryIfDue(PortMeters.Port port) {
        long now = member.env().clock().wallMillis();
        return member.env()
                .meters()
                .ports()
                .certificate(port)
                .filter(validity -> validity.renewalDue().toEpochMilli() <= now)
                .map(validity -> validity.notAfter().toEpochMilli())
                .orElse(0L);
    }

    /** Counting visits every actor, so it is not repeated for each peer that asks. */
    private Load load(long nowNanos) {
        Load last = counted;
        if (last == null || nowNanos - last.after().atNanos() > COUNT_KEPT_NANOS) {
            MemberMeters meters = member.env().meters();
            Totals totals =
                    new Totals(meters.reads().ended.sum(), meters.ports().calls(), nowNanos);
            last = new Load(
                    mailboxes.get().values().stream().reduce(0L, Math::max),
                    last == null ? totals : last.after(),
                    totals);
            counted = last;
        }
        return last;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }

    boolean isHeard(long peer) {
        OptionalLong last = member.peerState().connections.lastHeardMillis(peer);
        return last.isPresent()
                && member.env().clock().monotonicMillis() - last.getAsLong() <= MemberReport.HEARD_MILLIS;
    }

    public void loginWait(LongSupplier millis) {
        loginWait = millis;
    }
}
