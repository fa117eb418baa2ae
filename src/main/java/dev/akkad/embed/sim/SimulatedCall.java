package dev.akkad.embed.sim;

import dev.akkad.embed.internal.Wire;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One call of grpc-java on the {@link Wire}. */
final class SimulatedCall<Q, R> extends ClientCall<Q, R> implements Wire.Listener {
    static final Status CLOSED = Status.UNAVAILABLE.withDescription("Channel shutdownNow invoked");

    private final WorldProcess process;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final SimulatedGrpc channel;
    private final Context context = Context.current();
    private final Context.CancellationListener whenCancelled = cancelled -> cancel("context was cancelled", null);

    private final Queue<byte[]> received = new ArrayDeque<>();
    private ClientCall.@Nullable Listener<R> listener;
    private Wire.@Nullable Call call;
    private long wanted;
    private @Nullable Status ending;
    private boolean isReadyTold;
    private boolean areHeadersTold;
    private boolean isDelivering;
    private boolean isClosed;

    SimulatedCall(WorldProcess process, MethodDescriptor<Q, R> method, CallOptions options, SimulatedGrpc channel) {
        this.process = process;
        this.method = method;
        this.options = options;
        this.channel = channel;
    }

    @Override
    public void start(ClientCall.Listener<R> first, Metadata headers) {
        listener = first;
        if (!channel.admit(this)) {
            abort(CLOSED);
            return;
        }
        Map<String, String> texts = new TreeMap<>();
        for (String name : headers.keys()) {
            if (!name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
                texts.put(name, headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
            }
        }
        long timeout = Math.min(nanosUntil(options.getDeadline()), nanosUntil(context.getDeadline()));
        call = ((Wire) process)
                .open(new Wire.Head(method.getFullMethodName(), texts, timeout, options.isWaitForReady()), this);
        context.addListener(whenCancelled, Runnable::run);
        deliverSoon();
    }

    private static long nanosUntil(@Nullable Deadline deadline) {
        return deadline == null ? Wire.NO_DEADLINE : deadline.timeRemaining(TimeUnit.NANOSECONDS);
    }

    @Override
    public void request(int messages) {
        wanted += messages;
        if (!received.isEmpty()) {
            deliverSoon();
        }
    }

    @Override
    public void sendMessage(Q message) {
        try (InputStream bytes = method.streamRequest(message)) {
            if (call != null) {
                channel.write(call.prepare(bytes.readAllBytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void halfClose() {
        if (call != null) {
            channel.write(call::halfClose);
        }
    }

    @Override
    public void cancel(@Nullable String reason, @Nullable Throwable cause) {
        Deadline deadline = context.getDeadline();
        boolean isLate = deadline != null && deadline.isExpired();
        abort((isLate ? Status.DEADLINE_EXCEEDED : Status.CANCELLED)
                .withDescription(reason)
                .withCause(cause));
    }

    void abort(Status status) {
        if (listener != null && !isClosed) {
            if (call != null) {
                channel.write(call::cancel);
            }
            received.clear();
            ending = status;
            deliverSoon();
        }
    }

    @Override
    public void onMessage(byte[] message) {
        if (ending != null) {
            return;
        }
        int most = Objects.requireNonNullElse(options.getMaxInboundMessageSize(), channel.inboundBytesMax());
        if (message.length > most) {
            abort(Status.RESOURCE_EXHAUSTED.withDescription(
                    "gRPC message exceeds maximum size " + most + ": " + message.length));
        } else {
            received.add(message);
            deliverSoon();
        }
    }

    @Override
    public void onEnd(int code, String text) {
        if (ending == null) {
            ending = code == 0 ? Status.OK : Status.fromCodeValue(code).withDescription(text);
            if (code != 0 && wanted == 0) {
                received.clear(); // a failure does not wait for a client that asks for no more
            }
            deliverSoon();
        }
    }

    /** A blocking stub waits for work on the executor that it has put into the options. */
    private void deliverSoon() {
        if (!isDelivering && !isClosed) {
            isDelivering = true;
            // A closed channel refuses a call without its event loop.
            Executor usual = call == null ? process.executor() : channel.listeners();
            Objects.requireNonNullElse(options.getExecutor(), usual).execute(context.wrap(this::deliver));
        }
    }

    private void deliver() {
        ClientCall.Listener<R> told = Objects.requireNonNull(listener);
        try {
            if (!isReadyTold && ending == null && !method.getType().clientSendsOneMessage()) {
                isReadyTold = true;
                told.onReady();
            }
            while (wanted > 0 && !received.isEmpty()) {
                wanted--;
                byte[] message = received.remove();
                if (!areHeadersTold) {
                    areHeadersTold = true;
                    told.onHeaders(new Metadata());
                }
                told.onMessage(method.parseResponse(new ByteArrayInputStream(message)));
            }
        } catch (RuntimeException e) {
            cancel("Failed to read message.", e); // as grpc-java does; a failed assertion ends the world instead
        } finally {
            isDelivering = false;
        }
        if (ending != null && received.isEmpty()) {
            isClosed = true;
            channel.ended(this);
            context.removeListener(whenCancelled);
            told.onClose(ending, new Metadata());
        }
    }
}
