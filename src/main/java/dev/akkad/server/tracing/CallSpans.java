package dev.akkad.server.tracing;

import dev.akkad.api.call.CallRecord;
import dev.akkad.api.call.CallTrace;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.member.client.WatchStream;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;

/** A server span for a sampled call, with a child for each of its operations. */
final class CallSpans implements CallTrace {
    private static final int TEXT_CHARS_MAX = 256;

    /** By OpenTelemetry's conventions the others are the client's errors. Their texts may quote the request. */
    private static final Set<GrpcCode> SERVER_ERRORS = Set.of(
            GrpcCode.UNKNOWN,
            GrpcCode.DEADLINE_EXCEEDED,
            GrpcCode.UNIMPLEMENTED,
            GrpcCode.INTERNAL,
            GrpcCode.UNAVAILABLE,
            GrpcCode.DATA_LOSS);

    private final CallRecord call;
    private final Span span;
    private final OperationSpans operations;
    private final Queue<Span> open = new ArrayDeque<>();
    private Span rangeStream = Span.getInvalid();

    CallSpans(Tracer tracer, Context parent, CallRecord call) {
        String method = call.service() + "/" + call.method();
        this.call = call;
        this.span = tracer.spanBuilder(method)
                .setParent(parent)
                .setSpanKind(SpanKind.SERVER)
                .setAttribute("rpc.system.name", "grpc")
                .setAttribute("rpc.method", method)
                .startSpan();
        this.operations = new OperationSpans(tracer, parent.with(span));
    }

    @Override
    public void onRequest(Request request) {
        if (!rangeStream.isRecording()) {
            open.add(operations.request(request));
        }
    }

    @Override
    public void onRangeStream(Request.Range whole) {
        rangeStream = operations.rangeStream(whole);
    }

    @Override
    public void onRenewal(long leaseId) {
        open.add(operations.renewal(leaseId));
    }

    @Override
    public void onOutcome(Outcome outcome) {
        Span operation = open.poll();
        if (operation != null) {
            if (outcome instanceof Outcome.Done done && done.response() instanceof Response.LeaseGrant granted) {
                operation.setAttribute("id", granted.id()); // the request may have left the choice to the member
            }
            operation.end();
        }
    }

    @Override
    public void onWatch(WatchStream.Create create) {
        open.add(operations.watch(create));
    }

    @Override
    public void onWatchCreated() {
        open.remove().end();
    }

    @Override
    public void onEnd() {
        open.forEach(Span::end);
        rangeStream.end();
        GrpcError error = call.error();
        span.setAttribute("rpc.response.status_code", (error == null ? GrpcCode.OK : error.code()).name())
                .setAttribute("akkad.client", cut(call.client()))
                .setAttribute("akkad.remote", call.remote())
                .setAttribute("akkad.sent_bytes", call.sentBytes());
        if (call.revision() != 0) {
            span.setAttribute("akkad.revision", call.revision());
        }
        String cause = call.cause();
        if (!cause.isEmpty()) {
            span.setAttribute("akkad.slow_cause", cause);
        }
        if (error != null && SERVER_ERRORS.contains(error.code())) {
            span.setStatus(StatusCode.ERROR, cut(error.text()));
        }
        span.end();
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }
}
