package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.wire.GrpcErrors;
import dev.akkad.wire.pb.health.HealthCheckRequest;
import dev.akkad.wire.pb.health.HealthCheckResponse;
import dev.akkad.wire.pb.health.HealthCheckResponse.ServingStatus;
import dev.akkad.wire.pb.health.HealthListResponse;

/** {@code grpc.health.v1.Health}: a member is serving once its state is whole. */
public final class HealthCalls {
    private static final long STARTUP_POLL_MILLIS = 100;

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

    /** The state changes once at most; the stream stays until the client or the port goes. */
    public static void watch(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        boolean isKnown = HealthCheckRequest.parseFrom(message).getService().isEmpty();
        ServingStatus status = isKnown ? serving(call) : ServingStatus.SERVICE_UNKNOWN;
        call.send(status(status));
        if (status == ServingStatus.NOT_SERVING) {
            sendOnceServing(call);
        }
    }

    private static void sendOnceServing(GrpcCall call) {
        if (call.isEnded()) {
            return;
        }
        if (serving(call) == ServingStatus.SERVING) {
            call.send(status(ServingStatus.SERVING));
        } else {
            call.loop().after(STARTUP_POLL_MILLIS, () -> sendOnceServing(call));
        }
    }

    private static ServingStatus serving(GrpcCall call) {
        return call.loop().member().startup().isWhole() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse status(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
