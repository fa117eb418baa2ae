package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.wire.GrpcErrors;
import dev.akkad.wire.pb.health.HealthCheckRequest;
import dev.akkad.wire.pb.health.HealthCheckResponse;
import dev.akkad.wire.pb.health.HealthCheckResponse.ServingStatus;
import dev.akkad.wire.pb.health.HealthListResponse;

/** {@code grpc.health.v1.Health}: a port that answers is serving. */
public final class HealthCalls {
    private HealthCalls() {}

    public static void check(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        if (HealthCheckRequest.parseFrom(message).getService().isEmpty()) {
            call.complete(status(ServingStatus.SERVING));
        } else {
            call.fail(GrpcErrors.UNKNOWN_HEALTH_SERVICE);
        }
    }

    public static void list(GrpcCall call) {
        call.complete(HealthListResponse.newBuilder()
                .putStatuses("", status(ServingStatus.SERVING))
                .build());
    }

    /** The state does not change while the port is open; the stream stays until the client or the port goes. */
    public static void watch(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        boolean isKnown = HealthCheckRequest.parseFrom(message).getService().isEmpty();
        call.send(status(isKnown ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN));
    }

    private static HealthCheckResponse status(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
