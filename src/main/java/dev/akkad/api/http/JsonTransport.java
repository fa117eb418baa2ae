package dev.akkad.api.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Deadline;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GatewayRoute;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.Piece;
import dev.akkad.api.call.RangeSender;
import dev.akkad.api.call.Remote;
import dev.akkad.api.call.Transport;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.Duplex;
import dev.akkad.base.net.http.Http2Exchange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.RangeWriter;
import io.netty.buffer.ByteBufUtil;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The transport of a gateway call: converts requests from JSON and responses to JSON. The call is admitted at once,
 * and starts with its first message.
 *
 * <p>Streams are one object a line, {@code {"result":…}}, until a last {@code {"error":…}} if they fail. A stream that
 * fails before its first answer still has its HTTP status.
 */
final class JsonTransport implements Transport, Duplex.Listener, JsonObjects.Sink {
    /** JSON may be longer than the message it stands for: base64, names, white space. */
    private static final int JSON_FACTOR_MAX = 4;

    /** A value in the parser's tree, and then in a message with its builder. */
    private static final int VALUE_BYTES = 400;

    /** While it is converted, a text is in memory as bytes, as a string, and in the parser's tree. */
    private static final int COPIES_OF_TEXT = 3;

    /** The same at worst, for what no message needs: in wide characters, and in a buffer that has just doubled. */
    private static final int COPIES_OF_EXCESS = 12;

    private static final String TIMEOUT = "grpc-timeout";
    private static final String METADATA = "grpc-metadata-";
    private static final int OK = 200;
    private static final int REASON_CHARS_MAX = 1000;

    private final GatewayRoute route;
    private final GatewayChannel channel;
    private final Duplex duplex;
    private final Reservation reservation;
    private final JsonObjects objects;
    private final int messageBytesMax;
    private final GrpcCall call;

    /** It changes whenever the client sends something. */
    private long arrivals;

    private int frameBytes;

    /** The length of the response whose parts were measured last. */
    private long measuredBytes;

    private byte @Nullable [] onlyPiece;
    private boolean isStarted;
    private boolean isFirstMalformed;
    private boolean isWriting;
    private boolean isOver;

    private JsonTransport(Loop loop, GatewayRoute route, GatewayChannel channel, Reservation reservation) {
        this.route = route;
        this.channel = channel;
        this.duplex = channel.duplex();
        this.reservation = reservation;
        this.messageBytesMax = loop.settings().limits().messageBytesMax();
        int bytesMax = (int) Math.min(Integer.MAX_VALUE / 2, (long) JSON_FACTOR_MAX * messageBytesMax);
        this.objects = new JsonObjects(this, bytesMax, (int) Math.min(bytesMax, 3L * messageBytesMax / 2));
        this.call = new GrpcCall(loop, route.method(), this);
    }

    static void serve(Loop loop, GatewayRoute route, GatewayChannel channel, Reservation reservation) {
        JsonTransport transport = new JsonTransport(loop, route, channel, reservation);
        channel.duplex().listen(transport);
        channel.duplex().onClosed(transport::onClosed);
        String timeout = transport.header(TIMEOUT);
        if (transport.call.admit() && timeout != null && Deadline.millis(timeout) == Deadline.MALFORMED) {
            transport.onMalformed("invalid grpc-timeout: " + timeout);
        }
    }

    // From the client

    @Override
    public void onData(byte[] text) {
        arrivals++;
        objects.feed(text);
    }

    @Override
    public void onDataEnd() {
        objects.end();
    }

    @Override
    public void onBuffered(int change) {
        call.onBuffered(change);
    }

    @Override
    public void onUnfinishedFrame(int bytes) {
        if (bytes > 0 || frameBytes > 0) {
            arrivals++;
            frameBytes = bytes;
            if (bytes == 0 && objects.heldBytes() == 0) {
                call.giveBackInput();
            }
            var unused = hasRoomFor(objects.heldBytes());
        }
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return call.hasRoomFor(bytes + frameBytes);
    }

    /** The client has disconnected, or has read the whole response. */
    private void onClosed() {
        over();
        call.onClosed();
    }

    @Override
    public void onObject(ByteString json, int values) {
        byte[] message = convert(json, values);
        call.giveBackInput();
        if (message == null || !call.hasRoomFor(message.length)) {
            return;
        }
        if (!isStarted) {
            isStarted = true;
            call.start();
        }
        call.onMessage(message);
        if (!route.takesMany()) {
            objects.stop();
            duplex.discardInput(); // What follows the only request must not fail it.
            call.onRequestEnd();
        }
    }

    /** Returns null if the call has been refused. */
    private byte @Nullable [] convert(ByteString json, int values) {
        Descriptor type = route.method().input();
        long usualBytes = Math.min(json.size(), 3L * messageBytesMax / 2);
        try {
            if (!JsonCheck.passes(type, json, call.loop().member().txnOpsMax())) {
                call.refuse(EtcdError.TOO_MANY_OPS);
            } else if (call.hasRoomFor((int) Math.min(Integer.MAX_VALUE, COPIES_OF_TEXT * usualBytes))
                    && call.hasRoomToConvert(
                            (long) VALUE_BYTES * values + COPIES_OF_EXCESS * (json.size() - usualBytes))) {
                Message message = JsonText.parse(type, json.toStringUtf8());
                if (message.getSerializedSize() <= messageBytesMax) {
                    return message.toByteArray();
                }
                onTooLong(message.getSerializedSize());
            }
        } catch (InvalidProtocolBufferException malformed) {
            onMalformed(String.valueOf(malformed.getMessage()));
        }
        return null;
    }

    /** The parser's reason may quote the whole request. */
    @Override
    public void onMalformed(String reason) {
        isFirstMalformed = !isStarted;
        call.onMalformed(new GrpcError(
                GrpcCode.INVALID_ARGUMENT, reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX))));
    }

    @Override
    public void onTooLong(int bytes) {
        isFirstMalformed = !isStarted;
        call.onMalformed(GrpcErrors.messageTooLarge(bytes, messageBytesMax));
    }

    @Override
    public void onEnd() {
        if (isStarted) {
            call.onRequestEnd();
        } else if (route.takesMany()) {
            onMalformed("EOF");
        } else {
            onObject(ByteString.copyFromUtf8("{}"), 1);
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
    public Reservation reservation() {
        return reservation;
    }

    @Override
    public long progress(boolean awaitsRequest) {
        boolean isArriving = !isStarted || ((objects.heldBytes() > 0 || frameBytes > 0) && !objects.isPaused());
        return duplex.writesTaken()
                .orElse((isOver ? isLeftOpen() : isArriving) ? arrivals : Reservation.Owner.NOT_WAITING);
    }

    /** Whether the response is sent, but the client may keep its side of the stream open. */
    private boolean isLeftOpen() {
        return duplex.isClosed() && duplex instanceof Http2Exchange;
    }

    @Override
    public void drop() {
        if (duplex.writesTaken().isPresent() || isLeftOpen()) {
            duplex.drop();
        }
    }

    /** It has made its call itself. */
    @Override
    public void receiver(Receiver first) {}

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
    public void send(Piece piece) {
        byte[] bytes = ByteBufUtil.getBytes(piece.bytes(), 0, piece.ownBytes(), false);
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
            answer(
                    error.code().httpStatus(),
                    route.isStream() && !isFirstMalformed ? JsonText.streamError(error) : JsonText.error(error));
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
        isOver = true;
        objects.stop();
    }
}
