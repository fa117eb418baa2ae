package dev.akkad.api.call;

import com.google.protobuf.Descriptors.MethodDescriptor;

/** A route of the JSON gateway: its method and the descriptor of its messages. */
public record GatewayRoute(GrpcMethod method, MethodDescriptor descriptor) {
    /** Whether the response is a stream, one JSON object per line. */
    public boolean isStream() {
        return descriptor.isServerStreaming();
    }

    /** Whether the request is a stream of JSON objects; otherwise only the first is read. */
    public boolean takesMany() {
        return descriptor.isClientStreaming();
    }
}
