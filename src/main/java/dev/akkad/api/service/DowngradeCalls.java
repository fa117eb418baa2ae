package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeRequest.DowngradeAction;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeResponse;
import dev.akkad.member.client.MemberStatus;

/** {@code Maintenance/Downgrade}, decided after a linearizable read. */
public final class DowngradeCalls {
    private DowngradeCalls() {}

    public static void downgrade(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        DowngradeRequest request = DowngradeRequest.parseFrom(message);
        if (request.getAction() == DowngradeAction.UNRECOGNIZED) {
            call.refuse(EtcdError.UNKNOWN_METHOD);
            return;
        }
        call.member()
                .authorize(Privilege.ROOT, call.reply((same, allowed) -> linearize(same, request), Response.class));
    }

    private static void linearize(GrpcCall call, DowngradeRequest request) {
        call.member().linearize(call.reply((same, done) -> decide(same, request), Response.class));
    }

    private static void decide(GrpcCall call, DowngradeRequest request) {
        MemberStatus.Version version = call.loop().member().status().version();
        Downgrade current = version.downgrade();
        if (request.getAction() == DowngradeAction.CANCEL) {
            if (current != null && current.enabled()) {
                set(call, Downgrade.CANCELLED);
            } else {
                answer(call); // as in etcd since 3.6: cancelling nothing succeeds
            }
            return;
        }
        EtcdError refusal = Downgrade.refusal(version.cluster(), current, request.getVersion());
        if (refusal != null) {
            call.refuse(refusal);
        } else if (request.getAction() == DowngradeAction.ENABLE) {
            set(call, Downgrade.to(request.getVersion()));
        } else {
            answer(call);
        }
    }

    private static void set(GrpcCall call, Downgrade downgrade) {
        call.member()
                .submit(new Request.SetDowngrade(downgrade), call.reply((same, done) -> answer(same), Response.class));
    }

    private static void answer(GrpcCall call) {
        MemberStatus status = call.loop().member().status();
        call.complete(DowngradeResponse.newBuilder()
                .setHeader(Origins.of(status).header(status.store().revision()))
                .setVersion(status.version().majorMinor())
                .build());
    }
}
