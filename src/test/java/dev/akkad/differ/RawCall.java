package dev.akkad.differ;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.RpcProto;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A unary call whose request is sent byte for byte, well-formed or not.
 *
 * @param path such as {@code KV/Put}
 */
record RawCall(String path, ByteString bytes) {
    private static final int DEPTH_MAX = 1000;
    private static final MethodDescriptor.Marshaller<ByteString> VERBATIM = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString value) {
            return value.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            throw new UnsupportedOperationException("a client reads no requests");
        }
    };

    static RawCall of(String path, Message.Builder request) {
        return new RawCall(path, request.build().toByteString());
    }

    static Descriptors.MethodDescriptor method(String path) {
        String[] parts = path.split("/", -1);
        return RpcProto.getDescriptor().findServiceByName(parts[0]).findMethodByName(parts[1]);
    }

    /** What the bytes mean, without unknown fields; empty if they are malformed. */
    Optional<Message> request() {
        CodedInputStream in = bytes.newCodedInput();
        in.setRecursionLimit(DEPTH_MAX);
        try {
            var parser = prototype(method(path).getInputType()).getParserForType();
            return Optional.of(DiscardUnknownFieldsParser.wrap(parser).parseFrom(in));
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }

    Future<Message> send(Channel channel) {
        Message response = prototype(method(path).getOutputType());
        MethodDescriptor<ByteString, Message> method = MethodDescriptor.newBuilder(
                        VERBATIM, ProtoUtils.marshallerWithRecursionLimit(response, DEPTH_MAX))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + path)
                .build();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(2 * Side.LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        return ClientCalls.futureUnaryCall(channel.newCall(method, options), bytes);
    }

    private static Message prototype(Descriptors.Descriptor type) {
        try {
            return (Message) Class.forName(RpcProto.class.getPackageName() + "." + type.getName())
                    .getMethod("getDefaultInstance")
                    .invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type.getName(), e);
        }
    }

    @Override
    public String toString() {
        return "%s of %d bytes { %s }"
                .formatted(path, bytes.size(), request().map(Text::of).orElse("malformed"));
    }
}
