package dev.akkad.api.call;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.metrics.MethodMetrics;
import org.jspecify.annotations.Nullable;

/**
 * One method of the API: its name, its counters and its handler.
 *
 * @param handler null = known but not served
 */
public record GrpcMethod(
        String service,
        String name,
        Descriptor input,
        CallPolicy policy,
        MethodMetrics metrics,
        @Nullable Handler handler) {
    /** The handler of a method. */
    public sealed interface Handler {}

    /** Answers one message with one. */
    public record Unary(UnaryHandler handler, Learners learners) implements Handler {}

    /** Answers one message with many. */
    public record ServerStream(UnaryHandler handler, Learners learners) implements Handler {
        public ServerStream(UnaryHandler handler) {
            this(handler, Learners.REFUSE);
        }
    }

    /** Streams in both directions. */
    public record Bidi(BidiHandler handler) implements Handler {}

    /** What a learner does with a call. */
    public enum Learners {
        REFUSE,
        SERVE
    }

    /** Called on the loop with the whole request; ends the call now or later. */
    @FunctionalInterface
    public interface UnaryHandler {
        void handle(GrpcCall call, byte[] message) throws InvalidProtocolBufferException;
    }

    /** Called on the loop when the stream opens. */
    @FunctionalInterface
    public interface BidiHandler {
        GrpcStream open(GrpcCall call);
    }

    boolean isUnary() {
        return handler instanceof Unary;
    }
}
