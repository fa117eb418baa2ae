package dev.akkad.member.client.calls;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.health.verdict.Takers;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Puts the {@link ClusterView} of one moment together. */
final class Observer {
    /** Every member lags a little. */
    private static final long LAG_MILLIS = 1000;

    private final MemberContext member;
    private final MemberNode node;
    private final long reportsSinceMillis;
    private final long wall;
    private final long monotonic;

    Observer(MemberContext member, MemberNode node, long reportsSinceMillis) {
        this.member = member;
        this.node = node;
        this.reportsSinceMillis = reportsSinceMillis;
        this.wall = member.env().clock().wallMillis();
        this.monotonic = member.env().clock().monotonicMillis();
    }

    ClusterView look(Takers takers) {
        MemberSettings settings = member.env().settings();
        MemberStatus status = node.status();
        MemberRecord self = new MemberRecord(
                settings.memberId(), settings.name(), List.of(), settings.clientUrls(), status.learner());
        return new ClusterView(
                wall,
                settings.timing().electionTimeout().toMillis(),
                memberView(self, OptionalLong.of(monotonic), new PeerReports.Received(node.reports.own(), monotonic)),
                node.members().stream()
                        .filter(info -> info.id() != self.id())
                        .map(this::peer)
                        .sorted(Comparator.comparing(MemberView::name))
                        .toList(),
                status.alarms(),
                node.meters().raft().elections.recent(monotonic).stream()
                        .map(each -> new ClusterView.Election(toWall(each.atMillis()), each.term(), each.cause()))
                        .toList(),
                status.mode(),
                status.store().compactRevision(),
                backup(),
                settings.autopilot().enabled(),
                node.meters().autopilot().isPaused(),
                member.peerState().histories.lineage(),
                member.peerState().histories.foreign(),
                member.raftState().witness(),
                node.pair(),
                takers);
    }

    BackupState backup() {
        Machine machine = member.machineState().machine();
        if (machine == null) {
            return new BackupState.NotExpected();
        }
        return BackupState.of(
                machine.lastBackup(),
                member.env().settings().upkeep().firstBackupWithin(),
                member.peerState().histories.lineage(),
                wall);
    }

    private long toWall(long monotonicMillis) {
        return wall - (monotonic - monotonicMillis);
    }

    private MemberView peer(MemberRecord info) {
        return memberView(info, member.peerState().connections.lastHeardMillis(info.id()), node.exchange.of(info.id()));
    }

    private MemberView memberView(MemberRecord info, OptionalLong heard, PeerReports.@Nullable Received received) {
        String id = Long.toHexString(info.id());
        boolean isHeard = heard.isPresent()
                && node.reports.progress.listenedUntil(monotonic) - heard.getAsLong() <= MemberReport.HEARD_MILLIS;
        long age = received == null ? 0 : Math.max(0, monotonic - received.atMillis());
        PeerReports.Received current = isHeard && monotonic - age >= reportsSinceMillis ? received : null;
        Long roundTrip = node.meters().peers().lastRoundTrips.get(id);
        return new MemberView(
                info.id(),
                info.name().isEmpty() ? id : info.name(),
                info.clientUrls().stream().findFirst().orElse(""),
                !info.learner(),
                isHeard,
                heard.isPresent() ? toWall(heard.getAsLong()) : 0,
                heard.isEmpty() && member.peerState().connections.isAwaited(info.id(), monotonic),
                member.peerState().protocols.isTooOld(info.id()),
                roundTrip == null ? 0 : TimeUnit.NANOSECONDS.toMicros(roundTrip),
                received == null ? null : received.report(),
                age,
                current != null,
                unapplied(current, LAG_MILLIS),
                unapplied(current, MemberReport.STUCK_MILLIS) > 0);
    }

    /** Of the entries that were committed so long before the report. */
    private long unapplied(PeerReports.@Nullable Received received, long millis) {
        return received == null
                ? 0
                : Math.max(
                        0,
                        node.reports.progress.committedAt(received.atMillis() - millis)
                                - received.report().applied());
    }
}
