package dev.akkad.api.call;

import com.google.protobuf.Descriptors.MethodDescriptor;

/** A path of the JSON gateway: the method behind it, and what its messages are. */
public record GatewayRoute(GrpcMethod method, MethodDescriptor descriptor) {
    /** Answers come as one JSON object a line, as many as there are. */
    public boolean isStream() {
        return descriptor.isServerStreaming();
    }

    /** Requests come as any number of JSON objects; of other methods only the first counts. */
    public boolean takesMany() {
        return descriptor.isClientStreaming();
    }
}
