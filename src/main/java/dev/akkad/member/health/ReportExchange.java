package dev.akkad.member.health;

import dev.akkad.base.Bytes;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Publishes this member's report, seldom or when its summary changes, and collects the peers'. Thread-safe.
 *
 * <p>Reports travel through the Akka Cluster. The peer link serves the members that are no reachable
 * node of it: at a Unix socket, of another scheme, or just started.
 */
public final class ReportExchange {
    /** Leaves time to ask both ways while the last report is still current. */
    private static final long OVERDUE_MILLIS = PeerReports.INTERVAL_MILLIS + 3000;

    private static final Bytes REQUEST = PeerCodec.encode(new PeerMessage.ReportRequest());

    /** The Akka Cluster. */
    public interface Carrier {
        /** False if it does not reach that member. Must not block. */
        boolean offer(long to, Bytes payload);
    }

    private record Published(MemberReports.Summary summary, long atMillis) {}

    private final MemberContext member;
    private final PeerState peerState;
    private final MemberReports reports;
    private final Set<Long> unanswered = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Carrier cluster;
    private volatile @Nullable Published published;

    public ReportExchange(MemberContext member, MemberReports reports) {
        this.member = member;
        this.peerState = member.peerState();
        this.reports = reports;
    }

    /** Without this call, as in the simulation and in embedded clusters, reports are sent only on request. */
    public void publishThrough(Carrier carrier) {
        cluster = carrier;
    }

    /** Call once a second. */
    public void round(Set<Long> peers) {
        if (member.machineState().machine() == null) {
            return; // the membership is unknown, not empty
        }
        peerState.reports.keepOnly(peers);
        unanswered.retainAll(peers);
        ProgressTracker.Waits waits = reports.progress.round();
        if (member.raftState().leads() && waits.isLong()) {
            askPeers(); // whether it should give way depends on whether they are busy too
        }
        if (cluster == null || peers.isEmpty()) {
            return;
        }
        long now = member.env().clock().monotonicMillis();
        MemberReports.Summary summary = reports.summary();
        Published last = published;
        List<Long> audience = summary.heard();
        if (last == null || !last.summary().equals(summary) || now - last.atMillis() >= PeerReports.INTERVAL_MILLIS) {
            published = new Published(summary, now);
            Bytes report = ownReport();
            audience.forEach(peer -> send(peer, report));
        }
        for (long peer : audience) {
            PeerReports.Received received = of(peer);
            if (received == null || now - received.atMillis() > OVERDUE_MILLIS) {
                ask(peer);
            }
        }
    }

    /** For figures of the same moment, while somebody looks or a leader is held up. */
    public void askPeers() {
        member.peers().forEach(this::ask);
    }

    /** Akka takes ten seconds or more to notice a lost node, so a request is repeated on the peer link. */
    private void ask(long peer) {
        if (unanswered.add(peer)) {
            send(peer, REQUEST);
        } else {
            sendOnLink(peer, REQUEST);
        }
    }

    /** Artery would queue a report for a silent peer, and later deliver it as new. */
    private void send(long to, Bytes payload) {
        Carrier carrier = cluster;
        if (carrier == null || !reports.isHeard(to) || !carrier.offer(to, payload)) {
            sendOnLink(to, payload);
        }
    }

    private void sendOnLink(long to, Bytes payload) {
        peerState.transport().send(to, PeerTransport.Lane.RAFT, payload);
    }

    private Bytes ownReport() {
        return PeerCodec.encodeReport(reports.own());
    }

    public void onClusterPayload(long from, Bytes payload) {
        try {
            PeerMessage message = PeerCodec.decode(payload);
            if (message instanceof PeerMessage.ReportResponse response) {
                onReport(from, response.report());
            } else if (message instanceof PeerMessage.ReportRequest && isPeer(from)) {
                send(from, ownReport());
            } else {
                member.env().dropped(Reason.MISADDRESSED, from);
            }
        } catch (CodecException e) {
            member.env().dropped(Reason.MALFORMED, from);
        }
    }

    public void onLinkRequest(long from) {
        sendOnLink(from, ownReport());
    }

    public void onReport(long from, MemberReport report) {
        if (isPeer(from)) {
            unanswered.remove(from);
            long now = member.env().clock().monotonicMillis();
            peerState.reports.told(from, report, now);
            member.env()
                    .meters()
                    .raft()
                    .elections
                    .reported(report.lastElectionTerm(), now - report.lastElectionAgeMillis());
        }
    }

    private boolean isPeer(long id) {
        return member.peers().anyMatch(peer -> peer == id);
    }

    public PeerReports.@Nullable Received of(long peer) {
        return peerState.reports.of(peer);
    }
}
