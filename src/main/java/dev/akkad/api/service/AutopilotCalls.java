package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusResponse;
import dev.akkad.machine.wire.pb.autopilotpb.HandOverResponse;
import dev.akkad.machine.wire.pb.autopilotpb.PauseRequest;
import dev.akkad.member.client.AutopilotStatus;

/** {@code autopilotpb.Autopilot}, which etcd does not have. */
public final class AutopilotCalls {
    private AutopilotCalls() {}

    public static void status(GrpcCall call, byte[] emptyMessage) {
        call.member().authorize(Privilege.AUTHENTICATED, call.reply(AutopilotCalls::answer, Response.class));
    }

    public static void pause(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        boolean isPaused = PauseRequest.parseFrom(message).getPaused();
        call.member().authorize(Privilege.ROOT, call.reply((same, allowed) -> pause(same, isPaused), Response.class));
    }

    private static void pause(GrpcCall call, boolean isPaused) {
        call.member().submit(new Request.PauseAutopilot(isPaused), call.reply(AutopilotCalls::answer, Response.class));
    }

    private static void answer(GrpcCall call, Response unused) {
        AutopilotStatus status = call.loop().member().diagnosis().autopilot();
        call.complete(AutopilotStatusResponse.newBuilder()
                .setHistory(status.lineage().id())
                .setLineage(ByteStrings.of(status.lineage().encode()))
                .setEnabled(status.isEnabled())
                .setPaused(status.isPaused())
                .setMaxLearners(status.learnersMax())
                .build());
    }

    public static void handOver(GrpcCall call, byte[] emptyMessage) {
        call.member()
                .resign(call.reply(
                        (same, done) -> same.complete(HandOverResponse.getDefaultInstance()), Response.class));
    }
}
