package dev.akkad.member.node;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MemberRecord;
import dev.akkad.machine.Protocol;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.member.codec.PeerCodec;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.state.LogTail;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.RaftView;
import dev.akkad.store.CheckpointStore;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes this member's {@link MemberReport}, and keeps the last one from each peer. Thread-safe. */
public final class MemberReports {
    /** Pings go once a second, so an answer older than this means that one was missed. */
    public static final long HEARD_MILLIS = 1750;

    private static final int TEXT_CHARS_MAX = 500;
    private static final int HEARD_MAX = 64;
    private static final long STALLS_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long COUNT_KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** @param atMillis when it arrived, by the member's monotonic clock */
    public record Received(MemberReport report, long atMillis) {}

    private record Counted(long longest, long atNanos) {}

    private final MemberContext member;
    private final Map<Long, Received> received = new ConcurrentHashMap<>();
    private volatile Supplier<Map<String, Long>> mailboxes = Map::of;
    private volatile @Nullable Counted counted;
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

    public MemberReport own() {
        MemberEnvironment env = member.env();
        boolean isWhole = member.opening().isOpen();
        MachineState machine = member.machineState();
        RaftView view = member.raftState().view();
        LogTail tail = member.raftState().tail();
        CheckpointStore store = machine.store();
        long now = env.clock().monotonicNanos();
        return new MemberReport(
                isWhole ? tail.roleText(view.learner()) : MemberReport.STARTING,
                view.term(),
                view.leader(),
                view.committed(),
                machine.appliedIndex(),
                tail.durable(),
                tail.lastIndex(),
                tail.lastTerms(),
                isWhole ? machine.revision() : 0,
                store == null ? 0 : store.sizeBytes(),
                env.settings().limits().quotaBytes(),
                machine.spaceLow(),
                TimeUnit.NANOSECONDS.toMicros(env.meters().raft().recentSyncs.percentile99(now)),
                longestMailbox(now),
                env.meters().watches().slowWatchers.sum(),
                peers().filter(this::isHeard).limit(HEARD_MAX).toList(),
                cut(env.meters().pauses().during(now, STALLS_NANOS)),
                cut(pageUrl));
    }

    /** Counting visits every actor, so it is not repeated for each peer that asks. */
    private long longestMailbox(long nowNanos) {
        Counted last = counted;
        if (last == null || nowNanos - last.atNanos() > COUNT_KEPT_NANOS) {
            last = new Counted(mailboxes.get().values().stream().reduce(0L, Math::max), nowNanos);
            counted = last;
        }
        return last.longest();
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }

    private Stream<Long> peers() {
        Machine machine = member.machineState().machine();
        long self = member.env().settings().memberId();
        return machine == null
                ? Stream.empty()
                : machine.members().stream().map(MemberRecord::id).filter(id -> id != self);
    }

    private boolean isHeard(long peer) {
        OptionalLong last = member.peerState().connections.lastHeardMillis(peer);
        return last.isPresent() && member.env().clock().monotonicMillis() - last.getAsLong() <= HEARD_MILLIS;
    }

    /** Whether a peer's release can be asked. */
    public boolean canReport(long peer) {
        return member.peerState().protocols.speaks(peer, Protocol.FOURTH);
    }

    /** Asks every peer that can be asked. The first call of a process loads Jackson: not for an event loop. */
    public void askPeers() {
        List<Long> peers = peers().toList();
        received.keySet().retainAll(peers);
        peers.stream().filter(this::canReport).forEach(peer -> send(peer, new PeerMessage.ReportRequest()));
    }

    void onRequest(long from) {
        send(from, new PeerMessage.ReportResponse(own()));
    }

    private void send(long to, PeerMessage message) {
        member.peerState().transport().send(to, PeerTransport.Lane.RAFT, PeerCodec.encode(message));
    }

    void onResponse(long from, MemberReport report) {
        if (peers().anyMatch(peer -> peer == from)) {
            received.put(from, new Received(report, member.env().clock().monotonicMillis()));
        }
    }

    public @Nullable Received of(long peer) {
        return received.get(peer);
    }
}
