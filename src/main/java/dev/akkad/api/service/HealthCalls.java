package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.health.HealthCheckRequest;
import dev.akkad.machine.wire.pb.health.HealthCheckResponse;
import dev.akkad.machine.wire.pb.health.HealthCheckResponse.ServingStatus;
import dev.akkad.machine.wire.pb.health.HealthListResponse;
import dev.akkad.member.client.Member;

/** {@code grpc.health.v1.Health}: a member is serving while its state is whole and it holds no clients. */
public final class HealthCalls {
    private static final long STARTUP_POLL_MILLIS = 100;
    private static final long SERVING_POLL_MILLIS = 500;

    private HealthCalls() {}

    public static void check(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        if (HealthCheckRequest.parseFrom(message).getService().isEmpty()) {
            call.complete(status(serving(call)));
        } else {
            call.fail(GrpcErrors.UNKNOWN_HEALTH_SERVICE);
        }
    }

    public static void list(GrpcCall call) {
        call.complete(HealthListResponse.newBuilder()
                .putStatuses("", status(serving(call)))
                .build());
    }

    /** Sends each change: a member also stops serving while it loads a large snapshot. */
    public static void watch(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        if (HealthCheckRequest.parseFrom(message).getService().isEmpty()) {
            sendChanges(call, ServingStatus.UNKNOWN);
        } else {
            call.send(status(ServingStatus.SERVICE_UNKNOWN));
        }
    }

    private static void sendChanges(GrpcCall call, ServingStatus sent) {
        if (call.isEnded()) {
            return;
        }
        ServingStatus now = serving(call);
        if (now != sent) {
            call.send(status(now));
        }
        long millis = now == ServingStatus.SERVING ? SERVING_POLL_MILLIS : STARTUP_POLL_MILLIS;
        call.loop().after(millis, () -> sendChanges(call, now));
    }

    private static ServingStatus serving(GrpcCall call) {
        Member member = call.loop().member();
        return member.startup().isWhole() && !member.holdsClients() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse status(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
