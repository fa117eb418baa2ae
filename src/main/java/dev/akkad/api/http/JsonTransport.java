package dev.akkad.api.http;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.call.CallPolicy;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Deadline;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GatewayRoute;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.RangeSender;
import dev.akkad.api.call.Remote;
import dev.akkad.api.call.RequestMemory;
import dev.akkad.api.call.Transport;
import dev.akkad.heap.Budget;
import dev.akkad.heap.Holding;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Response;
import dev.akkad.net.http.Duplex;
import dev.akkad.wire.GrpcCode;
import dev.akkad.wire.GrpcError;
import dev.akkad.wire.GrpcErrors;
import dev.akkad.wire.Origin;
import dev.akkad.wire.RangeWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The transport of a gateway call: converts requests from JSON and responses to JSON. The call starts with its first
 * message; errors before that are returned from here.
 *
 * <p>Streams are one object a line, {@code {"result":…}}, until a last {@code {"error":…}} if they fail. A stream that
 * fails before its first answer still has its HTTP status.
 */
final class JsonTransport implements Transport, Duplex.Listener, JsonObjects.Sink {
    /** JSON may be longer than the message it stands for: base64, names, white space. */
    private static final int JSON_FACTOR_MAX = 4;

    private static final String TIMEOUT = "grpc-timeout";
    private static final String METADATA = "grpc-metadata-";
    private static final int OK = 200;
    private static final GrpcError TOO_MANY_REQUESTS = GrpcErrors.of(EtcdError.TOO_MANY_REQUESTS);

    /** An HTTP request and its response, without the headers. */
    private static final long EXCHANGE_BYTES = 2 << 10;

    private final Loop loop;
    private final GatewayRoute route;
    private final GatewayChannel channel;
    private final Duplex duplex;
    private final JsonObjects objects;
    private final int messageBytesMax;

    /** A shutdown waits for the body of a request too, until its call begins. */
    private final Runnable releaseDrain;

    /** Holds the request and its text. Its call has a holding of its own. */
    private final RequestMemory memory;
    /** Since the last object of a stream. */
    private long textBytes;
    /** The length of the response whose parts were measured last. */
    private long measuredBytes;

    private @Nullable Receiver receiver;
    private byte @Nullable [] onlyPiece;
    private boolean isWriting;
    private boolean isOver;
    private volatile boolean hasCall;

    private JsonTransport(Loop loop, GatewayRoute route, GatewayChannel channel) {
        this.loop = loop;
        this.route = route;
        this.channel = channel;
        this.duplex = channel.duplex();
        this.memory = new RequestMemory(
                loop.hold(connection(), new Text()),
                loop.member().heap().plan(),
                route.method().policy());
        this.releaseDrain = route.isStream() ? () -> {} : loop.drain().hold();
        this.messageBytesMax = loop.settings().limits().messageBytesMax();
        this.objects =
                new JsonObjects(this, (int) Math.min(Integer.MAX_VALUE / 2, (long) JSON_FACTOR_MAX * messageBytesMax));
    }

    static void serve(Loop loop, GatewayRoute route, GatewayChannel channel) {
        JsonTransport transport = new JsonTransport(loop, route, channel);
        channel.duplex().listen(transport);
        channel.duplex().onClosed(transport::onClosed);
        String timeout = transport.header(TIMEOUT);
        CallPolicy policy = route.method().policy();
        long bytes = EXCHANGE_BYTES + channel.duplex().head().length();
        if (policy.admit(loop.member().heap(), transport.memory.holding(), bytes) == null) {
            transport.refuse(policy.statusOf(EtcdError.TOO_MANY_REQUESTS));
        } else if (timeout != null && Deadline.millis(timeout) == Deadline.MALFORMED) {
            transport.refuse(new GrpcError(GrpcCode.INVALID_ARGUMENT, "invalid grpc-timeout: " + timeout));
        }
    }

    // From the client

    @Override
    public void onData(byte[] text) {
        if (isOver || receiver != null && !route.takesMany()) {
            return; // what follows the only request is ignored, and must not fail it
        }
        textBytes += text.length;
        if (memory.growTo(textBytes)) {
            objects.feed(text);
        } else {
            refuse(TOO_MANY_REQUESTS);
        }
    }

    @Override
    public void onDataEnd() {
        objects.end();
    }

    @Override
    public void onBuffered(int change) {
        if (receiver != null) {
            receiver.onBuffered(change);
        }
    }

    /** The client has disconnected, or has read the whole response. */
    private void onClosed() {
        over();
        memory.holding().close();
        Receiver target = receiver;
        receiver = null;
        if (target != null) {
            target.onClosed();
        }
    }

    @Override
    public void onObject(String json) {
        memory.onArrived();
        Message message;
        try {
            message = JsonText.parse(route.descriptor().getInputType(), json);
        } catch (InvalidProtocolBufferException malformed) {
            onMalformed(String.valueOf(malformed.getMessage()));
            return;
        }
        if (message.getSerializedSize() > messageBytesMax) {
            onTooLong(message.getSerializedSize());
            return;
        }
        if (receiver == null) {
            new GrpcCall(loop, route.method(), this).start();
            releaseDrain.run();
        }
        Receiver target = receiver;
        if (target == null) {
            return;
        }
        target.onMessage(message.toByteArray());
        if (route.takesMany()) {
            textBytes = 0;
            memory.giveBack();
        } else {
            objects.stop();
            target.onRequestEnd();
        }
    }

    @Override
    public void onMalformed(String reason) {
        refuse(new GrpcError(GrpcCode.INVALID_ARGUMENT, reason));
    }

    @Override
    public void onTooLong(int bytes) {
        refuse(GrpcErrors.messageTooLarge(bytes, messageBytesMax));
    }

    /** Rejects input that is not a valid message. */
    private void refuse(GrpcError error) {
        objects.stop();
        Receiver target = receiver;
        if (target != null) {
            target.onMalformed(error);
        } else {
            answer(error.code().httpStatus(), JsonText.error(error));
        }
    }

    @Override
    public void onEnd() {
        Receiver target = receiver;
        if (target == null && !route.takesMany()) {
            onObject("{}");
        } else if (target == null) {
            onMalformed("EOF");
        } else {
            target.onRequestEnd();
        }
    }

    // From the call

    @Override
    public @Nullable String header(CharSequence name) {
        return metadata(name, channel::header);
    }

    /** Metadata of gRPC comes as {@code Grpc-Metadata-<name>}; some headers have a meaning of their own. */
    static @Nullable String metadata(CharSequence name, Function<String, @Nullable String> headers) {
        String key = name.toString().toLowerCase(Locale.ROOT);
        if (key.equals(TIMEOUT)) {
            return headers.apply(key);
        }
        String own = key.equals("authorization") ? headers.apply(key) : null;
        return own == null ? headers.apply(METADATA + key) : own;
    }

    /** An HTTP proxy presents its own certificate, not its client's (CVE-2018-16886). */
    @Override
    public @Nullable String peerCommonName() {
        return null;
    }

    @Override
    public Remote remote() {
        return Remote.of(duplex.head().channel());
    }

    @Override
    public @Nullable ClientConnection connection() {
        return ClientConnection.of(duplex.head().channel());
    }

    @Override
    public long progress(boolean awaitsRequest) {
        return duplex.writesTaken().orElse(Holding.Owner.NOT_WAITING);
    }

    @Override
    public void drop() {
        if (duplex.writesTaken().isPresent()) {
            duplex.drop();
        }
    }

    @Override
    public void receiver(Receiver first) {
        hasCall = true;
        receiver = first;
    }

    @Override
    public void pause() {
        objects.pause();
        duplex.pause();
    }

    @Override
    public void resume() {
        objects.resume();
        if (!objects.isPaused()) {
            duplex.resume();
        }
    }

    @Override
    public boolean isWritable() {
        return !isOver && duplex.isWritable();
    }

    @Override
    public void onRoom(Runnable task) {
        duplex.onRoom(task);
    }

    @Override
    public void answer(MessageLite message) {
        if (!isOver) {
            answer(OK, JsonText.print(message));
        }
    }

    @Override
    public void answer(GrpcCall call, Origin origin, Response.Range range) {
        // gRPC cannot carry it, so etcd's gateway fails too.
        if (!RangeSender.refuseTooLong(call, new RangeWriter(origin, range).size())) {
            RangeSender.send(call, range, new JsonRange(origin, range));
        }
    }

    @Override
    public void send(MessageLite message) {
        if (!isOver) {
            line(JsonText.result(message));
        }
    }

    @Override
    public boolean measuresParts() {
        return channel.needsLineLength();
    }

    @Override
    public void measurePart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        int bytes = JsonText.resultPart(Frames.decode(frame, type), isFirst, restBytes == 0).length;
        measuredBytes = (isFirst ? 0 : measuredBytes) + bytes;
    }

    @Override
    public void sendPart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        if (isOver) {
            return;
        }
        byte[] json = JsonText.resultPart(Frames.decode(frame, type), isFirst, restBytes == 0);
        isWriting = true;
        if (isFirst && measuresParts()) {
            channel.beginLine(measuredBytes);
        }
        if (restBytes == 0) {
            channel.line(json);
        } else {
            channel.write(json);
        }
    }

    private void line(byte[] json) {
        isWriting = true;
        channel.line(json);
    }

    /** Holds the first piece back: if it is the only one, the response gets a Content-Length. */
    @Override
    public void send(ByteBuf piece) {
        byte[] bytes = ByteBufUtil.getBytes(piece);
        piece.release();
        if (isOver) {
            return;
        }
        if (onlyPiece == null && !isWriting) {
            onlyPiece = bytes;
            return;
        }
        if (onlyPiece != null) {
            channel.write(onlyPiece);
            onlyPiece = null;
        }
        isWriting = true;
        channel.write(bytes);
    }

    @Override
    public void end() {
        if (isOver) {
            return;
        }
        if (onlyPiece != null) {
            answer(OK, onlyPiece);
            return;
        }
        over();
        channel.end();
    }

    @Override
    public void fail(GrpcError error) {
        if (isOver) {
            return;
        }
        if (isWriting) {
            line(JsonText.streamError(error));
            over();
            channel.end();
        } else {
            answer(error.code().httpStatus(), route.isStream() ? JsonText.streamError(error) : JsonText.error(error));
        }
    }

    @Override
    public void abort(GrpcError error) {
        if (isWriting && !isOver) {
            over();
            channel.abort();
        } else {
            fail(error);
        }
    }

    private void answer(int status, byte[] json) {
        over();
        channel.answer(status, json);
    }

    private void over() {
        releaseDrain.run();
        memory.giveBack();
        isOver = true;
        objects.stop();
    }

    /** Stands for the request while its text is arriving. Otherwise its call tells whether the client has stalled. */
    private final class Text implements Holding.Owner {
        @Override
        public long progress() {
            boolean isInsideObject = memory.holding().bytes(Budget.ARRIVING) > 0 && !objects.isPaused();
            return !hasCall || isInsideObject ? textBytes : NOT_WAITING;
        }

        @Override
        public boolean isInterruptible() {
            return !hasCall;
        }

        @Override
        public void onReclaimed(Budget largest, Holding.Reason reason) {
            loop.inbox().execute(() -> {
                boolean mayBeInTheLog = hasCall && !route.takesMany();
                if (!mayBeInTheLog) {
                    refuse(TOO_MANY_REQUESTS);
                    drop();
                }
            });
        }
    }
}
