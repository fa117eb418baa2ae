package dev.akkad.tools.cli.command.monitor;

import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse.Finding;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse.Row;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** What {@code status} can say of etcd, or of an older akkad: each endpoint's own status, and never "Healthy". */
final class EtcdStatus {
    private EtcdStatus() {}

    static VerdictResponse ask(Client client, Deadline deadline) throws RpcException, InterruptedException {
        StatusResponse status = client.call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline);
        String name = client.settings().addresses().get(0).text().replaceFirst("^\\w+://", "");
        boolean isLeader = status.getLeader() == status.getHeader().getMemberId();
        VerdictResponse.Builder verdict = VerdictResponse.newBuilder()
                .setCluster(GoText.hex(status.getHeader().getClusterId()))
                .setTerm(status.getRaftTerm())
                .setHasLeader(status.getLeader() != 0)
                .setIsLeader(isLeader)
                .setRevision(status.getHeader().getRevision())
                .addMembers(Row.newBuilder()
                        .setId(GoText.hex(status.getHeader().getMemberId()))
                        .setName(name)
                        .setRole(isLeader ? "leader" : status.getIsLearner() ? "learner" : "follower")
                        .setVersion(status.getVersion())
                        .setSizeBytes(status.getDbSize()));
        if (status.getErrorsCount() > 0) {
            boolean isFailing = status.getLeader() == 0
                    || status.getErrorsList().stream().anyMatch(error -> error.contains("alarm:"));
            verdict.addFindings(Finding.newBuilder()
                    .setKind("errors")
                    .setSeverity(isFailing ? "failing" : "warning")
                    .setTitle(isFailing ? "Cannot write" : "Errors")
                    .setHeadline(name + " reports errors.")
                    .addMembers(name)
                    .addAllBecause(status.getErrorsList()));
        }
        verdict.addFindingsBuilder()
                .setKind("not-judged")
                .setSeverity("warning")
                .setTitle("Not judged")
                .setHeadline("etcd and older releases of akkad give no verdict. Only the given endpoints were asked.")
                .addAdviceBuilder()
                .setText("Test a read on every member:")
                .addCommandsBuilder()
                .addAllArguments(List.of("endpoint", "health", "--cluster"));
        return verdict.build();
    }

    static VerdictResponse merge(VerdictResponse best, Collection<VerdictResponse> all) {
        List<Finding> findings = all.stream()
                .flatMap(each -> each.getFindingsList().stream())
                .distinct()
                .sorted(Comparator.comparing(finding -> !finding.getSeverity().equals("failing")))
                .toList();
        VerdictResponse.Builder merged =
                best.toBuilder().clearFindings().addAllFindings(findings).clearMembers();
        all.forEach(each -> merged.addAllMembers(each.getMembersList()));
        return merged.build();
    }
}
