package dev.akkad.api.service;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.health.verdict.Verdicts;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A verdict as protobuf. */
final class VerdictMessages {
    private VerdictMessages() {}

    static VerdictResponse starting(long clusterId, Lineage lineage, Finding verdict) {
        return from(clusterId, lineage).addFindings(finding(verdict)).build();
    }

    static VerdictResponse of(long clusterId, ClusterView seen) {
        VerdictResponse.Builder response = from(clusterId, seen.lineage())
                .setJudge(seen.self().name())
                .setLineage(seen.lineage().sentence())
                .setBackup(Verdicts.aboutBackup(seen).orElse(""))
                .setTerm(seen.own().term())
                .setHasLeader(seen.own().leader() != 0)
                .setIsLeader(seen.own().leader() == seen.self().id())
                .setRevision(seen.own().revision());
        Verdicts.of(seen).forEach(finding -> response.addFindings(finding(finding)));
        seen.all().forEach(member -> response.addMembers(row(member)));
        return response.build();
    }

    private static VerdictResponse.Builder from(long clusterId, Lineage lineage) {
        return VerdictResponse.newBuilder()
                .setCluster(Long.toHexString(clusterId))
                .setHistory(lineage.hasId() ? Long.toHexString(lineage.id()) : "");
    }

    private static VerdictResponse.Finding.Builder finding(Finding finding) {
        VerdictResponse.Finding.Builder message = VerdictResponse.Finding.newBuilder()
                .setKind(EnumNames.of(finding.kind()))
                .setSeverity(EnumNames.of(finding.kind().severity))
                .setTitle(finding.kind().title)
                .setHeadline(finding.headline())
                .addAllMembers(finding.members().stream().map(MemberView::name).toList())
                .addAllBecause(finding.because());
        for (Finding.Advice advice : finding.advice()) {
            VerdictResponse.Advice.Builder step = message.addAdviceBuilder().setText(advice.text());
            for (Finding.Command command : advice.commands()) {
                step.addCommandsBuilder()
                        .addAllArguments(List.of(command.arguments().split(" ")))
                        .addAllEndpoints(command.endpoints());
            }
        }
        return message;
    }

    private static VerdictResponse.Row.Builder row(MemberView member) {
        VerdictResponse.Row.Builder row = VerdictResponse.Row.newBuilder()
                .setId(Long.toHexString(member.id()))
                .setName(member.name());
        MemberReport report = member.report();
        if (report == null || !member.isCurrent()) {
            return row.setRole(member.isHeard() ? "unknown" : "silent");
        }
        return row.setRole(report.replica() && !report.starting() ? "replica" : report.role())
                .setVersion(report.version())
                .setUptimeSeconds(TimeUnit.MILLISECONDS.toSeconds(report.uptimeMillis()))
                .setSizeBytes(report.sizeBytes())
                .setEntriesBehind(member.behind());
    }
}
