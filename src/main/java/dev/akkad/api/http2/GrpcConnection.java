package dev.akkad.api.http2;

import com.google.protobuf.MessageLite;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GracefulClose;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.Remote;
import dev.akkad.base.net.http.Connections;
import dev.akkad.base.net.http.Http2Codec;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.tls.TlsContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the gRPC streams of one HTTP/2 connection from the codec before they become plain HTTP exchanges, as the other
 * streams do.
 *
 * <p>This is the hot path: there are no per-stream
 * queues, and unary responses that finish in the same turn of the loop are written as one buffer. The codec still
 * tracks stream states, windows and limits.
 *
 * <p>On the connection's event loop only.
 */
public final class GrpcConnection extends Http2FrameListenerDecorator {
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final long LINGER_MILLIS = 1_000;

    private static final int REFUSALS_PER_FLUSH = 128;

    /** A client that goes on calling without reading so many is cut off. */
    private static final int UNSENT_REFUSALS_MAX = 2_048;

    private final Loop loop;
    private final Consumer<GrpcExchange> router;
    private final Http2Codec handler;
    private final ChannelHandlerContext context;
    private final Http2Connection.PropertyKey exchangeKey;
    private final PingGuard pings;
    private final boolean policesPings;
    private final IdlePing idlePing;
    private final GracefulClose closing;
    private final AnswerBuffer answers;
    private final @Nullable String peerCommonName;
    private final Remote remote;
    private final @Nullable ClientConnection client;

    /** The calls that were refused at their headers since the socket last had room. */
    private int unsentRefusals;

    /** The fast path closes a stream at once, so its response counts with the connection. */
    private boolean hasRoomForUnsent = true;

    private boolean isFlushDue;
    private boolean isClosing;
    /** The last stream id in the GOAWAY of {@link #closeForTooManyPings}, which the codec does not know of. */
    private int lastAcceptedStream = Integer.MAX_VALUE;

    private GrpcConnection(Loop loop, Consumer<GrpcExchange> router, Http2Codec handler, ListenAddress listen) {
        super(handler.decoder().frameListener());
        this.loop = loop;
        this.router = router;
        this.handler = handler;
        this.context = handler.context();
        this.exchangeKey = handler.connection().newKey();
        this.pings = new PingGuard(loop.settings().limits().pingIntervalMin().toNanos());
        this.answers = new AnswerBuffer(context);
        SslHandler ssl = context.pipeline().get(SslHandler.class);
        // Where etcd serves gRPC and HTTP together over TLS, Go's HTTP server handles pings and sets no limit.
        this.policesPings = ssl == null || listen.has(ListenAddress.Option.NO_HTTP);
        this.peerCommonName = ssl == null || !listen.namesUsers()
                ? null
                : TlsContext.commonName(ssl.engine().getSession());
        this.remote = Remote.of(context.channel());
        this.client = ClientConnection.of(context.channel());
        this.idlePing = new IdlePing(loop, new Line());
        this.closing = new GracefulClose(loop, new ShutdownFrames());
    }

    /**
     * Installs the handlers on a new connection.
     *
     * @param router receives each call
     * @param listen the address that accepted the connection
     */
    public static void install(Loop loop, Consumer<GrpcExchange> router, Http2Codec handler, ListenAddress listen) {
        GrpcConnection connection = new GrpcConnection(loop, router, handler, listen);
        ChannelHandlerContext context = handler.context();
        handler.decoder().frameListener(connection);
        handler.connection().addListener(connection.new StreamEnds());
        context.pipeline().addAfter(context.name(), null, connection.new SocketEvents());
        context.pipeline().addBefore(context.name(), null, new DelayedPingAck());
        context.pipeline().addBefore(context.name(), null, connection.closing);
        loop.drain().onConnected(connection.closing);
        connection.idlePing.start();
    }

    Loop loop() {
        return loop;
    }

    /** The common name of the verified client certificate; null where certificates do not identify users. */
    @Nullable
    String peerCommonName() {
        return peerCommonName;
    }

    Remote remote() {
        return remote;
    }

    @Nullable
    ClientConnection client() {
        return client;
    }

    Http2Codec handler() {
        return handler;
    }

    ChannelHandlerContext context() {
        return context;
    }

    // Inbound

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx, int streamId, Http2Headers headers, int padding, boolean endOfStream)
            throws Http2Exception {
        if (!onHeaders(streamId, headers, endOfStream)) {
            super.onHeadersRead(ctx, streamId, headers, padding, endOfStream);
        }
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int streamDependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (!onHeaders(streamId, headers, endOfStream)) {
            super.onHeadersRead(ctx, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
        }
    }

    /** @return false if the stream is plain HTTP */
    private boolean onHeaders(int streamId, Http2Headers headers, boolean endOfStream) {
        Http2Stream stream = handler.connection().stream(streamId);
        GrpcExchange exchange = stream == null ? null : stream.getProperty(exchangeKey);
        if (exchange == null) {
            if (stream != null && (streamId > lastAcceptedStream || isOneTooMany(streamId))) {
                refuse(stream);
                return true;
            }
            if (stream == null || !isGrpc(headers) || isFromForeignPage(headers)) {
                return false;
            }
            if (unsentRefusals >= REFUSALS_PER_FLUSH) {
                sendRefusals();
            }
            exchange = new GrpcExchange(this, stream, headers);
            stream.setProperty(exchangeKey, exchange);
            pings.onStreamOpened();
            loop.clock().onRead();
            router.accept(exchange);
            unsentRefusals += exchange.isEndSent() ? 1 : 0;
        }
        if (endOfStream) {
            exchange.onEnd();
        }
        return true;
    }

    /** A refused call is in no budget, and keeps its stream until the refusal is sent. One read can bring thousands. */
    private void sendRefusals() {
        answers.write();
        context.channel().flush();
        if (context.channel().isWritable()) {
            unsentRefusals = 0;
        } else if (unsentRefusals > UNSENT_REFUSALS_MAX) {
            Connections.closeAtOnce(context.channel());
        }
    }

    private boolean isOneTooMany(int streamId) {
        Http2Connection.Endpoint<?> client = handler.connection().remote();
        return client.numActiveStreams() > loop.settings().limits().concurrentStreamsMax()
                && streamId == client.lastStreamCreated();
    }

    /**
     * Lifts the codec's stream limit in favour of ours: the codec forgets a stream that it refuses, and then closes the
     * connection when DATA for it arrives.
     */
    @Override
    public void onSettingsAckRead(ChannelHandlerContext ctx) throws Http2Exception {
        super.onSettingsAckRead(ctx);
        handler.connection().remote().maxActiveStreams(Integer.MAX_VALUE);
    }

    /** Resets a stream without executing it; the client may retry it elsewhere. */
    private void refuse(Http2Stream stream) {
        beforeFrames();
        long code = Http2Error.REFUSED_STREAM.code();
        var unused = handler.resetStream(context, stream.id(), code, context.newPromise());
        flushSoon();
    }

    /** Such a call is refused as any other request of that page is. */
    private boolean isFromForeignPage(Http2Headers headers) {
        return headers.contains(HttpHeaderNames.ORIGIN)
                && !loop.settings().http().origins().admits(RequestHead.of(headers, context.channel()));
    }

    private static boolean isGrpc(Http2Headers headers) {
        CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        CharSequence method = headers.method();
        CharSequence path = headers.path();
        if (type == null
                || path == null
                || method == null
                || !HttpMethod.POST.asciiName().contentEquals(method)) {
            return false;
        }
        int length = GRPC.length();
        if (type.length() < length || !GRPC.contentEquals(type.subSequence(0, length))) {
            return false;
        }
        return type.length() == length || type.charAt(length) == '+' || type.charAt(length) == ';';
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = handler.connection().stream(streamId);
        GrpcExchange exchange = stream == null ? null : stream.getProperty(exchangeKey);
        if (exchange == null) {
            return super.onDataRead(ctx, streamId, data, padding, endOfStream);
        }
        int consumed = data.isReadable() ? exchange.onData(data) : 0; // no window bounds empty frames
        if (endOfStream) {
            exchange.onEnd();
        }
        return consumed + padding;
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
        super.onSettingsRead(ctx, settings);
        if (settings.headerTableSize() != null) {
            answers.onHeaderTableChanged();
        }
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int streamId, int windowSizeIncrement)
            throws Http2Exception {
        super.onWindowUpdateRead(ctx, streamId, windowSizeIncrement);
        Http2Stream stream = handler.connection().stream(streamId);
        GrpcExchange exchange = stream == null ? null : stream.getProperty(exchangeKey);
        if (exchange != null) {
            exchange.onWindowUpdate(windowSizeIncrement);
        }
    }

    /** Whether any stream has data waiting for the client's window, as a large message does. */
    private boolean isSending() throws Http2Exception {
        Http2RemoteFlowController flow = handler.encoder().flowController();
        return handler.connection().forEachActiveStream(stream -> !flow.hasFlowControlled(stream)) != null;
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) throws Http2Exception {
        super.onPingRead(ctx, data);
        boolean isSending = isSending();
        if (isSending) {
            pings.onSent();
        }
        boolean isTooMuch = pings.onPing(System.nanoTime());
        if (isSending) {
            pings.onSent(); // more will be sent before the next ping
        }
        if (policesPings && !isClosing && isTooMuch) {
            isClosing = true;
            closeForTooManyPings();
        }
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext ctx, long data) throws Http2Exception {
        super.onPingAckRead(ctx, data);
        closing.onPong(data);
    }

    /**
     * Sends GOAWAY and closes after a delay. The codec's goAway closes at once; with pings still unread, that resets
     * the TCP connection and the GOAWAY may be lost.
     */
    private void closeForTooManyPings() {
        lastAcceptedStream = handler.connection().remote().lastStreamCreated();
        var unused = handler.encoder()
                .frameWriter()
                .writeGoAway(
                        context,
                        lastAcceptedStream,
                        Http2Error.ENHANCE_YOUR_CALM.code(),
                        ByteBufUtil.writeAscii(context.alloc(), "too_many_pings"),
                        context.newPromise());
        flushSoon();
        loop.after(LINGER_MILLIS, () -> close());
    }

    /** Bypasses the codec, which would wait for open streams. */
    private void close() {
        var unused = context.close();
    }

    // Outbound

    /**
     * Fast path: writes a complete unary response, if the windows and the stream's state allow it.
     *
     * @return false: nothing was done, send it frame by frame
     */
    boolean answerAtOnce(Http2Stream stream, MessageLite message) {
        if (!reserveAnswer(stream, Frames.PREFIX_BYTES + message.getSerializedSize())) {
            return false;
        }
        answers.addAnswer(stream.id(), message);
        onAnswered(stream);
        return true;
    }

    /** The same for a message that is encoded, with its prefix. */
    boolean answerAtOnce(Http2Stream stream, ByteBuf frame) {
        if (!reserveAnswer(stream, frame.readableBytes())) {
            return false;
        }
        answers.addAnswer(stream.id(), frame);
        onAnswered(stream);
        return true;
    }

    private boolean reserveAnswer(Http2Stream stream, int size) {
        Http2Connection connection = handler.connection();
        Http2RemoteFlowController windows = handler.encoder().flowController();
        if (!answers.takes(size)
                || !hasRoomForUnsent
                || context.channel().bytesBeforeWritable() > ClientConnection.ENDED_CALLS_BYTES_MAX
                || stream.state() != Http2Stream.State.HALF_CLOSED_REMOTE
                || connection.goAwaySent()
                || connection.goAwayReceived()
                || windows.windowSize(connection.connectionStream()) < size
                || windows.windowSize(stream) < size
                || windows.hasFlowControlled(stream)) {
            return false;
        }
        shrink(windows, connection.connectionStream(), size);
        return true;
    }

    private void onAnswered(Http2Stream stream) {
        pings.onSent();
        stream.headersSent(false);
        handler.closeStreamLocal(stream, context.newSucceededFuture());
        flushSoon();
    }

    /**
     * Fast path: writes one message of a stream whose headers were sent, if the windows allow it.
     *
     * @return false: nothing was done, leave it to the codec, which waits for the window
     */
    boolean sendAtOnce(Http2Stream stream, byte[] frame) {
        int size = frame.length;
        Http2Stream whole = handler.connection().connectionStream();
        Http2RemoteFlowController windows = handler.encoder().flowController();
        if (!AnswerBuffer.fitsFrame(size)
                || windows.windowSize(whole) < size
                || windows.windowSize(stream) < size
                || windows.hasFlowControlled(stream)) {
            return false;
        }
        shrink(windows, whole, size);
        shrink(windows, stream, size);
        pings.onSent();
        answers.addMessage(stream.id(), frame);
        flushSoon();
        return true;
    }

    private static void shrink(Http2RemoteFlowController windows, Http2Stream stream, int bytes) {
        try {
            windows.incrementWindowSize(stream, -bytes);
        } catch (Http2Exception impossible) {
            throw new AssertionError("a window shrinks without overflow", impossible);
        }
    }

    /** Schedules a flush for the end of this turn of the loop. */
    void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            loop.atEndOfTurn(this::flush);
        }
    }

    private void flush() {
        isFlushDue = false;
        answers.write();
        context.channel().flush();
        hasRoomForUnsent = client == null || client.countUnsent();
    }

    /** Call before the codec writes: buffered frames go first, because they may belong to the same stream. */
    void beforeFrames() {
        pings.onSent();
        answers.write();
    }

    void beforeHeaders() {
        beforeFrames();
        answers.onHeadersWritten();
    }

    private void ping(long data) {
        beforeFrames();
        var unused = handler.encoder().writePing(context, false, data, context.newPromise());
        flushSoon();
    }

    private final class ShutdownFrames implements GracefulClose.Line {
        @Override
        public void goAway(int lastStream) {
            beforeFrames();
            long code = Http2Error.NO_ERROR.code();
            var unused = handler.goAway(context, lastStream, code, Unpooled.EMPTY_BUFFER, context.newPromise());
            flushSoon();
        }

        @Override
        public void ping(long data) {
            GrpcConnection.this.ping(data);
        }

        @Override
        public int lastStream() {
            return handler.connection().remote().lastStreamCreated();
        }
    }

    /** Pings and closes an idle connection. */
    private final class Line implements IdlePing.Line {
        @Override
        public void ping() {
            GrpcConnection.this.ping(System.nanoTime());
        }

        @Override
        public void close() {
            GrpcConnection.this.close(); // the client is unreachable, so no GOAWAY
        }
    }

    /** Ends a call when the codec closes its stream, for any reason. */
    private final class StreamEnds extends Http2ConnectionAdapter {
        @Override
        public void onStreamClosed(Http2Stream stream) {
            @Nullable GrpcExchange exchange = stream.removeProperty(exchangeKey);
            if (exchange != null) {
                pings.onStreamClosed();
                exchange.onClosed();
            }
        }
    }

    /** Forwards writability, the end of a read, and the close of the socket. */
    private final class SocketEvents extends ChannelInboundHandlerAdapter {
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
            if (ctx.channel().isWritable()) {
                unsentRefusals = 0;
            }
            super.channelWritabilityChanged(ctx);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
            if (unsentRefusals > 0) {
                sendRefusals(); // the codec's own flush then sends the resets, before the next connection is read
            }
            loop.clock().onRead(); // so that reading the clock schedules no task
            idlePing.onHeard();
            loop.clock().onTurnEnd();
            super.channelReadComplete(ctx);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) throws Exception {
            loop.clock().onTurnEnd();
            idlePing.stop();
            answers.release();
            super.channelInactive(ctx);
        }
    }
}
