package dev.akkad.api.http2;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Deframer;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Piece;
import dev.akkad.api.call.RangeSender;
import dev.akkad.api.call.Remote;
import dev.akkad.api.call.Transport;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.Duplex;
import dev.akkad.base.net.http.RoomQueue;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.Origin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one gRPC call: an HTTP/2 stream. On the connection's loop.
 *
 * <p>While paused, it buffers input and returns no window to the client, so it holds at most one window.
 */
final class GrpcExchange implements Transport, RoomQueue.Waiter {
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("content-type");
    private static final AsciiString APPLICATION_GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString GRPC_STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString GRPC_MESSAGE = AsciiString.cached("grpc-message");
    private static final AsciiString OK = AsciiString.cached("200");
    private static final AsciiString ZERO = AsciiString.cached("0");
    private static final Http2Headers HEAD =
            ReadOnlyHttp2Headers.serverHeaders(false, OK, CONTENT_TYPE, APPLICATION_GRPC);

    /** A header in its map, with the strings of its name and value. */
    private static final int HEADER_BYTES = 64;

    private final GrpcConnection connection;
    private final Http2Stream stream;
    private final Http2Headers headers;
    private final Queue<ByteBuf> held = new ArrayDeque<>(0);
    private @Nullable Receiver receiver;
    private @Nullable Deframer deframer;
    private @Nullable Runnable onRoom;
    private boolean isPaused;
    private boolean isEndHeld;
    private boolean isHeadSent;
    private boolean isClosed;
    private boolean isEndSent;
    private long receivedBytes;

    /** The sum of the client's WINDOW_UPDATEs. */
    private long grantedBytes;

    GrpcExchange(GrpcConnection connection, Http2Stream stream, Http2Headers headers) {
        this.connection = connection;
        this.stream = stream;
        this.headers = headers;
    }

    String path() {
        return String.valueOf(headers.path());
    }

    @Override
    public @Nullable String header(CharSequence name) {
        CharSequence value = headers.get(name);
        return value == null ? null : value.toString();
    }

    @Override
    public @Nullable String peerCommonName() {
        // A gateway presents its own certificate, not its client's (CVE-2018-16886).
        String name = connection.peerCommonName();
        return name == null || header("grpcgateway-accept") != null ? null : name;
    }

    @Override
    public Remote remote() {
        return connection.remote();
    }

    @Override
    public @Nullable ClientConnection connection() {
        return connection.client();
    }

    @Override
    public boolean sharesValues() {
        return true;
    }

    @Override
    public int headBytes() {
        int bytes = 0;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    @Override
    public long progress(boolean awaitsRequest) {
        if (isGone()) {
            return Reservation.Owner.NOT_WAITING;
        }
        Http2RemoteFlowController windows = connection.handler().encoder().flowController();
        if (isEndSent || onRoom != null || windows.hasFlowControlled(stream)) {
            // It grows when the client grants bytes, and also when they are sent. The offset keeps it positive.
            return 2 * grantedBytes - windows.windowSize(stream) + Integer.MAX_VALUE;
        }
        boolean isInsideMessage = deframer != null && !deframer.isBetweenMessages();
        boolean isSending = stream.state() == Http2Stream.State.OPEN && !isPaused;
        return isSending && (awaitsRequest || isInsideMessage) ? receivedBytes : Reservation.Owner.NOT_WAITING;
    }

    @Override
    public boolean hasUnread() {
        Http2RemoteFlowController windows = connection.handler().encoder().flowController();
        return !isGone() && windows.hasFlowControlled(stream) && (windows.windowSize(stream) <= 0 || onRoom != null);
    }

    @Override
    public int windowBytes() {
        return connection.handler().encoder().flowController().initialWindowSize();
    }

    @Override
    public void drop() {
        reset(Http2Error.INTERNAL_ERROR);
    }

    @Override
    public void receiver(Receiver first) {
        receiver = first;
        deframer = new Deframer(first, connection.loop().settings().limits().messageBytesMax(), header(ENCODING));
    }

    // Called by the connection

    /** @return bytes that may be given back to the client's window now */
    int onData(ByteBuf data) {
        int size = data.readableBytes();
        receivedBytes += size;
        if (receiver == null) {
            return size;
        }
        if (isPaused) {
            // A slice would retain all that was read with it.
            held.add(Unpooled.copiedBuffer(data));
            receiver.onBuffered(Duplex.HELD_CHUNK_BYTES + size);
            return 0;
        }
        feed(data);
        return size;
    }

    private void feed(ByteBuf data) {
        Deframer messages = deframer;
        if (messages != null) {
            messages.feed(data);
        }
    }

    void onWindowUpdate(int bytes) {
        grantedBytes += bytes;
    }

    boolean isEndSent() {
        return isEndSent;
    }

    void onEnd() {
        Receiver target = receiver;
        if (isPaused) {
            isEndHeld = true;
        } else if (deframer != null && !deframer.isBetweenMessages()) {
            deframer.onEndInside();
        } else if (target != null) {
            target.onRequestEnd();
        }
    }

    void onClosed() {
        isClosed = true;
        onRoom = null;
        held.forEach(ByteBuf::release);
        held.clear();
        Receiver target = receiver;
        receiver = null;
        deframer = null;
        if (target != null) {
            target.onClosed();
        }
    }

    @Override
    public boolean offerRoom() {
        Runnable waiting = onRoom;
        if (waiting == null) {
            return true;
        }
        if (!isWritable()) {
            return false;
        }
        onRoom = null;
        waiting.run();
        return true;
    }

    // Called by the call

    @Override
    public void pause() {
        isPaused = true;
    }

    @Override
    public void resume() {
        isPaused = false;
        while (!isPaused && !held.isEmpty()) {
            ByteBuf data = held.remove();
            int size = data.readableBytes();
            if (receiver != null) {
                receiver.onBuffered(-Duplex.HELD_CHUNK_BYTES - size);
            }
            try {
                feed(data);
            } finally {
                data.release();
            }
            giveBack(size);
        }
        if (!isPaused && isEndHeld) {
            isEndHeld = false;
            onEnd();
        }
    }

    private void giveBack(int bytes) {
        if (isClosed) {
            return; // the codec gives back what a closed stream still holds
        }
        try {
            if (connection.handler().decoder().flowController().consumeBytes(stream, bytes)) {
                connection.flushSoon();
            }
        } catch (Http2Exception e) {
            connection.handler().onError(connection.context(), false, e);
        }
    }

    /** Whether both the stream's window and the socket have room. */
    @Override
    public boolean isWritable() {
        return !isGone() && connection.handler().isWritable(stream);
    }

    @Override
    public void onRoom(Runnable task) {
        if (onRoom == null) {
            connection.handler().awaitRoom(this);
        }
        onRoom = task;
    }

    @Override
    public void answer(GrpcCall call, Origin origin, Response.Range range) {
        RangeSender.sendFrame(call, origin, range, this::answerFramed);
    }

    private void answerFramed(Piece frame) {
        if (!isGone() && (isHeadSent || !connection.answerAtOnce(stream, frame.bytes()))) {
            send(frame);
            end();
        }
    }

    @Override
    public void answer(MessageLite message) {
        if (isGone()) {
            return;
        }
        if (isHeadSent || !connection.answerAtOnce(stream, message)) {
            send(Piece.of(message));
            end();
        }
    }

    @Override
    public void send(MessageLite message) {
        if (AnswerBuffer.fitsFrame(Frames.PREFIX_BYTES + message.getSerializedSize())) {
            send(Frames.encode(message), message.getParserForType());
        } else {
            send(Piece.of(message));
        }
    }

    @Override
    public void send(byte[] frame, Parser<? extends MessageLite> type) {
        if (!isGone() && !(isHeadSent && connection.sendAtOnce(stream, frame))) {
            send(Piece.of(frame));
        }
    }

    /** Framed messages, or pieces of one. */
    @Override
    public void send(Piece piece) {
        if (isGone() || receiver == null) {
            return;
        }
        Runnable onSent = receiver.onUnsent(piece);
        ChannelHandlerContext context = connection.context();
        if (!isHeadSent) {
            isHeadSent = true;
            frames(HEAD, false);
        }
        connection.beforeFrames();
        ChannelPromise sent = promise().addListener(done -> onSent.run());
        var unused = connection.handler().encoder().writeData(context, stream.id(), piece.bytes(), 0, false, sent);
        connection.flushSoon();
    }

    @Override
    public void end() {
        end(new DefaultHttp2Headers(false, 2).set(GRPC_STATUS, ZERO));
    }

    @Override
    public void fail(GrpcError error) {
        end(new DefaultHttp2Headers(false, 4)
                .set(GRPC_STATUS, Integer.toString(error.code().number()))
                .set(GRPC_MESSAGE, PercentText.encode(error.text())));
    }

    /**
     * Go's client reports CANCEL as an exceeded deadline once its own has passed. Clients resume watches after the
     * other.
     */
    @Override
    public void abort(GrpcError error) {
        reset(error.code() == GrpcCode.DEADLINE_EXCEEDED ? Http2Error.CANCEL : Http2Error.INTERNAL_ERROR);
    }

    private void end(Http2Headers trailers) {
        if (isGone()) {
            return;
        }
        if (!isHeadSent) {
            isHeadSent = true;
            trailers.status(OK).set(CONTENT_TYPE, APPLICATION_GRPC);
        }
        isEndSent = true;
        frames(trailers, true);
    }

    private void frames(Http2Headers block, boolean isLast) {
        ChannelHandlerContext context = connection.context();
        connection.beforeHeaders();
        boolean isHalfOpen = isLast && stream.state() == Http2Stream.State.OPEN;
        ChannelPromise promise = promise();
        var written = connection.handler().encoder().writeHeaders(context, stream.id(), block, 0, isLast, promise);
        if (isHalfOpen) {
            // The client may still be sending, for example an oversized message: make it stop.
            var unused = written.addListener(done -> reset(Http2Error.NO_ERROR));
        }
        connection.flushSoon();
    }

    /**
     * A real promise for each frame. Writes that wait for the window fail when the client cancels the call; a void
     * promise would turn that into a channel exception, which would close the whole connection.
     */
    private ChannelPromise promise() {
        return connection.context().newPromise();
    }

    private void reset(Http2Error reason) {
        if (!isGone() && !stream.isResetSent()) {
            ChannelHandlerContext context = connection.context();
            connection.beforeFrames();
            var unused = connection.handler().resetStream(context, stream.id(), reason.code(), context.newPromise());
            connection.flushSoon();
        }
    }

    /** Whether nothing more can be sent. The socket closes before its streams do. */
    private boolean isGone() {
        return isClosed || !connection.context().channel().isActive();
    }
}
