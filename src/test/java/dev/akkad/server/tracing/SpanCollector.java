package dev.akkad.server.tracing;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An OTLP/gRPC collector on loopback. */
public final class SpanCollector implements AutoCloseable {
    private static final String SERVICE = "opentelemetry.proto.collector.trace.v1.TraceService";

    private final Queue<Received> spans = new ConcurrentLinkedQueue<>();
    private final Server server;
    private volatile Behaviour behaviour = Behaviour.ACCEPT;

    enum Behaviour {
        ACCEPT,
        REFUSE,
        HANG
    }

    public record Received(Map<String, Object> resource, Span span) {
        public String name() {
            return span.getName();
        }

        String trace() {
            return hex(span.getTraceId());
        }

        String id() {
            return hex(span.getSpanId());
        }

        String parent() {
            return hex(span.getParentSpanId());
        }

        Map<String, Object> attributes() {
            return values(span.getAttributesList());
        }
    }

    public SpanCollector() throws IOException {
        var export = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(ExportTraceServiceRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(ExportTraceServiceResponse.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(SERVICE + "/Export")
                .build();
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder(SERVICE)
                        .addMethod(export, ServerCalls.asyncUnaryCall(this::export))
                        .build())
                .build()
                .start();
    }

    private void export(ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> response) {
        Behaviour now = behaviour;
        for (ResourceSpans batch : request.getResourceSpansList()) {
            Map<String, Object> resource = values(batch.getResource().getAttributesList());
            batch.getScopeSpansList().stream()
                    .flatMap(scope -> scope.getSpansList().stream())
                    .forEach(span -> spans.add(new Received(resource, span)));
        }
        if (now == Behaviour.ACCEPT) {
            response.onNext(ExportTraceServiceResponse.getDefaultInstance());
            response.onCompleted();
        } else if (now == Behaviour.REFUSE) {
            response.onError(
                    Status.PERMISSION_DENIED.withDescription("unknown tenant").asException());
        }
    }

    void behave(Behaviour next) {
        behaviour = next;
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    /** The flags of a member that sends its spans here. */
    public String[] flags(int ratePerMillion) {
        return new String[] {
            "--enable-distributed-tracing",
            "--distributed-tracing-address=" + address(),
            "--distributed-tracing-sampling-rate=" + ratePerMillion
        };
    }

    /** All that arrived, whatever the response was. */
    public List<Received> spans() {
        return List.copyOf(spans);
    }

    List<Received> named(String name) {
        return spans.stream().filter(span -> span.name().equals(name)).toList();
    }

    Optional<Received> parentOf(Received child) {
        return spans.stream()
                .filter(span -> span.id().equals(child.parent()) && span.trace().equals(child.trace()))
                .findAny();
    }

    private static Map<String, Object> values(List<KeyValue> attributes) {
        Map<String, Object> values = new TreeMap<>();
        attributes.forEach(
                pair -> pair.getValue().getAllFields().values().forEach(value -> values.put(pair.getKey(), value)));
        return values;
    }

    private static String hex(ByteString id) {
        return HexFormat.of().formatHex(id.toByteArray());
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
