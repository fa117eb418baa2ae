package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.pb.verdictpb.BackupReport;
import dev.akkad.machine.wire.pb.verdictpb.BackupReportResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictRequest;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.Startup;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** {@code verdictpb.Verdict}, which etcd does not have. */
public final class VerdictCalls {
    private static final long POLL_MILLIS = 25;

    /** Until a peer that has just died counts as silent. */
    private static final long POLLS_MAX = MemberReport.HEARD_MILLIS / POLL_MILLIS + 10;

    /** A repeated request takes the peer link, in case the Akka Cluster has lost the first. */
    private static final long POLLS_PER_REQUEST = 20;

    private static final long AGE_MILLIS_MAX = Long.MAX_VALUE / 1_000_000;

    private VerdictCalls() {}

    public static void get(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        VerdictRequest request = VerdictRequest.parseFrom(message);
        Member member = call.loop().member();
        Startup startup = member.startup();
        if (!startup.isWhole()) { // as public as /readyz
            call.complete(VerdictMessages.starting(
                    Origins.of(call).clusterId(), member.diagnosis().lineage(), startup.verdict(member.pair())));
            return;
        }
        boolean logsIn = member.isAuthEnabled() && !request.getName().isEmpty();
        Reply<Outcome> admitted = call.reply(
                (same, allowed) -> poll(
                        same,
                        member.diagnosis()
                                .survey(
                                        logsIn
                                                ? request.getName()
                                                : call.record().user()),
                        1),
                Response.class);
        if (logsIn) {
            AuditLog audit = call.loop().oversight().audit();
            Reply<Outcome> audited = audit == null ? admitted : audit.login(call.record(), request.getName(), admitted);
            member.diagnosis().verify(request.getName(), request.getPassword(), audited);
        } else {
            call.member().authorize(Privilege.AUTHENTICATED, admitted);
        }
    }

    private static void poll(GrpcCall call, Supplier<ClusterView> survey, int polls) {
        if (call.isEnded()) {
            return;
        }
        ClusterView view = survey.get();
        if (!view.lacksReports() || polls == POLLS_MAX) {
            call.complete(VerdictMessages.of(Origins.of(call).clusterId(), view));
            return;
        }
        if (polls % POLLS_PER_REQUEST == 0) {
            var unused = call.loop().member().diagnosis().survey("");
        }
        call.loop().after(POLL_MILLIS, () -> poll(call, survey, polls + 1));
    }

    public static void reportBackup(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        BackupReport report = BackupReport.parseFrom(message);
        if (LongStream.of(report.getAgeMillis(), report.getStaleAfterMillis())
                .anyMatch(age -> age < 0 || age > AGE_MILLIS_MAX)) {
            call.fail(new GrpcError(GrpcCode.INVALID_ARGUMENT, "akkad: the age of a backup is out of range"));
            return;
        }
        long now = call.loop().member().diagnosis().clock().wallMillis();
        call.member()
                .submit(
                        new Request.ReportBackup(
                                new LastBackup(now - report.getAgeMillis(), report.getStaleAfterMillis())),
                        call.reply(
                                (same, done) -> same.complete(BackupReportResponse.getDefaultInstance()),
                                Response.class));
    }
}
