package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.usage.TopClients;
import dev.akkad.api.usage.Usage;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import dev.akkad.machine.wire.pb.clientspb.ClientUsage;
import dev.akkad.machine.wire.pb.clientspb.PrefixUsage;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** {@code clientspb.Clients}, which etcd does not have. Answered from local state, so it works without a leader. */
public final class ClientCalls {
    private static final GrpcError NO_AUDIT_LOG =
            new GrpcError(GrpcCode.FAILED_PRECONDITION, "akkad: this member has no --audit-log");
    private static final GrpcError SEARCHING =
            new GrpcError(GrpcCode.RESOURCE_EXHAUSTED, "akkad: another search of the audit log is running");

    private ClientCalls() {}

    public static void top(GrpcCall call, byte[] emptyMessage) {
        asRoot(call, () -> {
            TopClients.Report report =
                    call.loop().oversight().top().report(call.loop().nanos());
            call.complete(TopResponse.newBuilder()
                    .setMemberId(Origins.of(call).memberId())
                    .setSeconds(report.seconds())
                    .addAllClients(
                            report.clients().stream().map(ClientCalls::proto).toList())
                    .setOthers(proto(report.others()))
                    .build());
        });
    }

    private static ClientUsage proto(TopClients.Row row) {
        Usage usage = row.usage();
        ClientUsage.Builder client = ClientUsage.newBuilder()
                .setName(row.client())
                .setWeight(row.weight())
                .setCalls(usage.calls())
                .setErrors(usage.errors())
                .setBytesIn(usage.bytesIn())
                .setBytesOut(usage.bytesOut())
                .setReadNanos(usage.readNanos())
                .setDelayedNanos(usage.delayedNanos())
                .setLimited(usage.limited())
                .setWatches(row.watches());
        for (TopClients.Prefix prefix : row.prefixes()) {
            client.addPrefixes(PrefixUsage.newBuilder()
                    .setPrefix(ByteString.copyFrom(prefix.prefix().unsafeArray()))
                    .setWeight(prefix.usage().weight())
                    .setCalls(prefix.usage().calls())
                    .setBytesIn(prefix.usage().bytesIn())
                    .setBytesOut(prefix.usage().bytesOut()));
        }
        return client.build();
    }

    public static void audit(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuditRequest request = AuditRequest.parseFrom(message);
        AuditLog log = call.loop().oversight().audit();
        asRoot(call, () -> {
            if (log == null) {
                call.fail(NO_AUDIT_LOG);
            } else {
                call.excludeFromDrain();
                log.search(request, () -> !call.isEnded())
                        .ifPresentOrElse(found -> answer(call, found), () -> call.fail(SEARCHING));
            }
        });
    }

    private static void answer(GrpcCall call, CompletionStage<AuditResponse> search) {
        search.whenCompleteAsync(
                (found, failure) -> {
                    if (failure == null) {
                        call.complete(found);
                    } else {
                        call.fail(GrpcErrors.textOnly("akkad: cannot read the audit log: "
                                + FileText.of(Objects.requireNonNullElse(failure.getCause(), failure))));
                    }
                },
                call.loop().inbox()::execute);
    }

    private static void asRoot(GrpcCall call, Runnable then) {
        call.member().authorize(Privilege.ROOT, call.reply((same, allowed) -> then.run(), Response.class));
    }
}
