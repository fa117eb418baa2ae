package dev.akkad.member.node;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MemberRecord;
import dev.akkad.member.Build;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.member.state.LogTail;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.RaftView;
import dev.akkad.store.CheckpointStore;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes this member's {@link MemberReport}. Thread-safe. */
public final class MemberReports {
    /** Pings go once a second, so an answer older than this means that one was missed. */
    public static final long HEARD_MILLIS = 1750;

    private static final int TEXT_CHARS_MAX = 500;
    private static final int HEARD_MAX = 64;
    private static final long STALLS_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long COUNT_KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** The part of a report whose changes the peers learn at once. Cheap to make. */
    record Summary(String role, long leader, boolean diskFull, List<Long> heard, String pageUrl) {}

    private record Load(long mailbox, long reads, long readsPerSecond, long atNanos) {}

    private final MemberContext member;
    private volatile Supplier<Map<String, Long>> mailboxes = Map::of;
    private volatile @Nullable Load counted;
    private volatile String pageUrl = "";

    MemberReports(MemberContext member) {
        this.member = member;
    }

    void mailboxes(Supplier<Map<String, Long>> current) {
        mailboxes = current;
    }

    /** Tells the others' pages where this member's is. */
    public void pageUrl(String url) {
        pageUrl = url;
    }

    Summary summary() {
        RaftView view = member.raftState().view();
        return new Summary(
                member.opening().isOpen() ? member.raftState().tail().roleText(view.learner()) : MemberReport.STARTING,
                view.leader(),
                member.machineState().spaceLow(),
                peers().filter(this::isHeard).limit(HEARD_MAX).toList(),
                cut(pageUrl));
    }

    public MemberReport own() {
        Summary summary = summary();
        MemberEnvironment env = member.env();
        boolean isWhole = member.opening().isOpen();
        MachineState machine = member.machineState();
        RaftView view = member.raftState().view();
        LogTail tail = member.raftState().tail();
        CheckpointStore store = machine.store();
        long now = env.clock().monotonicNanos();
        long committed = Math.max(view.committed(), member.peerState().reports.committed());
        Load load = load(now);
        return new MemberReport(
                summary.role(),
                view.term(),
                summary.leader(),
                view.committed(),
                machine.appliedIndex(),
                tail.durable(),
                tail.lastIndex(),
                tail.lastTerms(),
                isWhole ? machine.revision() : 0,
                store == null ? 0 : store.sizeBytes(),
                env.settings().limits().quotaBytes(),
                summary.diskFull(),
                TimeUnit.NANOSECONDS.toMicros(env.meters().raft().recentSyncs.percentile99(now)),
                load.mailbox(),
                env.meters().watches().slowWatchers.sum(),
                summary.heard(),
                cut(env.meters().pauses().during(now, STALLS_NANOS)),
                summary.pageUrl(),
                Build.VERSION,
                env.settings().autopilot().leaderPriority(),
                view.learner() && env.settings().reconfiguration().replica(),
                Math.max(0, committed - machine.appliedIndex()),
                load.readsPerSecond(),
                env.meters().watches().watchers.sum());
    }

    /** Counting visits every actor, so it is not repeated for each peer that asks. */
    private Load load(long nowNanos) {
        Load last = counted;
        if (last == null || nowNanos - last.atNanos() > COUNT_KEPT_NANOS) {
            long reads = member.env().meters().reads().ended.sum();
            long rate = last == null ? 0 : Math.round(1e9 * (reads - last.reads()) / (nowNanos - last.atNanos()));
            last = new Load(mailboxes.get().values().stream().reduce(0L, Math::max), reads, rate, nowNanos);
            counted = last;
        }
        return last;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }

    Stream<Long> peers() {
        Machine machine = member.machineState().machine();
        long self = member.env().settings().memberId();
        return machine == null
                ? Stream.empty()
                : machine.members().stream().map(MemberRecord::id).filter(id -> id != self);
    }

    boolean isHeard(long peer) {
        OptionalLong last = member.peerState().connections.lastHeardMillis(peer);
        return last.isPresent() && member.env().clock().monotonicMillis() - last.getAsLong() <= HEARD_MILLIS;
    }
}
