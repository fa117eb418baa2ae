package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.Comparator;
import java.util.List;

/** The members in a line of {@code /api/now}; {@code model.d.ts} has the types. */
final class MemberJson {
    private MemberJson() {}

    static void writeUrls(List<MemberRecord> members, ObjectNode line) {
        ObjectNode byId = line.putObject("urls");
        for (MemberRecord member : members) {
            ObjectNode urls = byId.putObject(Long.toHexString(member.id()));
            member.clientUrls().forEach(urls.putArray("client")::add);
            member.peerUrls().forEach(urls.putArray("peer")::add);
        }
    }

    static void writeMembers(ClusterView view, ObjectNode line) {
        ArrayNode members = line.putArray("members");
        view.all()
                .sorted(Comparator.comparing(MemberView::name))
                .forEach(member -> writeMember(view, member, members.addObject()));
    }

    private static void writeMember(ClusterView view, MemberView member, ObjectNode to) {
        to.put("id", Long.toHexString(member.id()))
                .put("name", member.name())
                .put("voter", view.votes(member))
                .put("heard", member.isHeard())
                .put("fresh", member.isFresh())
                .put("behind", member.behind());
        if (member.id() != view.self().id()) {
            to.put("heardAt", member.heardAt())
                    .put("tooOld", member.isTooOld())
                    .put("roundTripMicros", member.roundTripMicros());
        }
        MemberReport report = member.report();
        if (report != null) {
            writeReport(view, report, to.putObject("report").put("age", member.reportAgeMillis()));
        }
    }

    private static void writeReport(ClusterView view, MemberReport report, ObjectNode to) {
        to.put("role", report.replica() && !report.starting() ? "replica" : report.role())
                .put("term", report.term())
                .put("leader", report.leader() == 0 ? "" : view.name(report.leader()))
                .put("commit", report.committed())
                .put("last", report.lastIndex())
                .put("size", report.sizeBytes())
                .put("quota", report.quotaBytes())
                .put("syncMicros", report.syncMicros())
                .put("mailbox", report.mailbox())
                .put("page", report.pageUrl());
        report.lastTerms().forEach(to.putArray("terms")::add);
        report.heard().stream().map(view::name).forEach(to.putArray("hears")::add);
        to.put("version", report.version())
                .put("priority", report.priority())
                .put("reads", report.readsPerSecond())
                .put("watchers", report.watchers())
                .put("uptime", report.uptimeMillis())
                .put("calls", report.callsPerSecond())
                .put("errors", report.errorsPerSecond())
                .put("latencyMicros", report.latencyMicros())
                .put("medianMicros", report.medianMicros())
                .put("p99Micros", report.p99Micros())
                .put("keys", report.keys())
                .put("live", liveBytes(report));
    }

    /** A write counts as live before it reaches the store. */
    static long liveBytes(MemberReport report) {
        return Math.min(report.liveBytes(), report.sizeBytes());
    }
}
