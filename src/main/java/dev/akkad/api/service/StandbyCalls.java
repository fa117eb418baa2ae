package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.base.Checks;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.StandbyMessages;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.member.client.InitialAuthState;

/** {@code standbypb.Standby}, which etcd does not have. */
public final class StandbyCalls {
    private StandbyCalls() {}

    public static void status(GrpcCall call, byte[] emptyMessage) {
        submit(call, new StandbyRequest.Status());
    }

    public static void change(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        StandbyChange asked = StandbyChange.parseFrom(message);
        Request change;
        try {
            Checks.require(
                    asked.getClusterId() == Origins.of(call).clusterId(),
                    "the change is meant for cluster %x",
                    asked.getClusterId());
            change = asked.getSource().isEmpty()
                    ? StandbyMessages.of(asked)
                    : new Request.SetHistory(
                            Request.SetHistory.Step.FOLLOW, Lineage.decode(ByteStrings.bytes(asked.getSource())));
        } catch (IllegalArgumentException e) {
            call.fail(new GrpcError(GrpcCode.INVALID_ARGUMENT, "akkad: " + e.getMessage()));
            return;
        }
        // Before the log too: even a refused entry of this kind prevents a downgrade.
        call.member().authorize(Privilege.ROOT, call.reply((same, allowed) -> submit(same, change), Response.class));
    }

    private static void submit(GrpcCall call, Request request) {
        call.member().submit(request, call.reply(StandbyCalls::answer, Response.Standby.class));
    }

    private static void answer(GrpcCall call, Response.Standby response) {
        StandbyStatus.Builder status =
                StandbyMessages.status(Origins.of(call).header(response.revision()), response).toBuilder();
        for (ListenAddress address : call.loop().settings().listen()) {
            if (address.isFront()) {
                status.addUpstreams(address.upstream()).addFronts(address.host() + ":" + address.port());
            }
        }
        status.setEnablesAuth(call.loop().member().initialAuth() == InitialAuthState.DUE_AT_TAKEOVER)
                .setCaller(call.certifiedName());
        call.complete(status.build());
    }
}
