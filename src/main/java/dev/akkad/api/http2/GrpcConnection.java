package dev.akkad.api.http2;

import com.google.protobuf.MessageLite;
import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.GracefulClose;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.Remote;
import dev.akkad.tls.TlsContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the gRPC streams of one HTTP/2 connection from the codec before Vert.x makes requests of them; other streams go
 * on to Vert.x.
 *
 * <p>Our own code because it is the hot path (24 µs of processor time per put instead of 39): there are no per-stream
 * queues, and unary responses that finish in the same turn of the loop are written as one buffer. The codec still
 * tracks stream states, windows and limits.
 *
 * <p>On the connection's event loop only.
 */
public final class GrpcConnection extends Http2FrameListenerDecorator {
    private static final String GRPC = "application/grpc";
    private static final long LINGER_MILLIS = 1_000;

    /** The fast path closes a stream at once, so its response waits for the socket in no budget. */
    private static final int UNCOUNTED_BACKLOG_BYTES = 256 << 10;

    private static final int REFUSALS_PER_FLUSH = 128;

    /** A client that goes on calling without reading so many is cut off. */
    private static final int UNSENT_REFUSALS_MAX = 2_048;

    private final Loop loop;
    private final Consumer<GrpcExchange> router;
    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final Http2Connection.PropertyKey exchangeKey;
    private final PingGuard pings;
    private final boolean policesPings;
    private final IdlePing idlePing;
    private final GracefulClose closing;
    private final AnswerBuffer answers;
    private final Queue<GrpcExchange> blocked = new ArrayDeque<>();
    private final @Nullable String peerCommonName;
    private final Remote remote;
    private final @Nullable ClientConnection client;

    /** The calls that were refused at their headers since the socket last had room. */
    private int unsentRefusals;

    private boolean isAdmitted;
    private boolean isFlushDue;
    private boolean isClosing;
    /** The last stream id in the GOAWAY of {@link #closeForTooManyPings}, which the codec does not know of. */
    private int lastAcceptedStream = Integer.MAX_VALUE;

    private GrpcConnection(
            Loop loop,
            Consumer<GrpcExchange> router,
            Http2ConnectionHandler handler,
            ChannelHandlerContext context,
            ListenAddress listen) {
        super(handler.decoder().frameListener());
        this.loop = loop;
        this.router = router;
        this.handler = handler;
        this.context = context;
        this.exchangeKey = handler.connection().newKey();
        this.pings = new PingGuard(loop.settings().limits().pingIntervalMin().toNanos());
        this.answers = new AnswerBuffer(context);
        SslHandler ssl = context.pipeline().get(SslHandler.class);
        // Where etcd serves gRPC and HTTP together over TLS, Go's HTTP server handles pings and sets no limit.
        this.policesPings = ssl == null || listen.has(ListenAddress.Option.NO_HTTP);
        this.peerCommonName = ssl == null || !listen.namesUsers()
                ? null
                : TlsContext.commonName(ssl.engine().getSession());
        this.remote = Remote.of(
                context.channel().remoteAddress(),
                ssl == null ? null : ssl.engine().getSession());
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
    public static void install(
            Loop loop,
            Consumer<GrpcExchange> router,
            Http2ConnectionHandler handler,
            ChannelHandlerContext context,
            ListenAddress listen) {
        GrpcConnection connection = new GrpcConnection(loop, router, handler, context, listen);
        // By default, the input of sixteen reads is kept, which is up to 2 MiB of direct memory for each connection.
        handler.setDiscardAfterReads(1);
        handler.decoder().frameListener(connection);
        handler.encoder().lifecycleManager(new FailedWrites(handler));
        EmptyFrames.install(handler.decoder());
        handler.connection().addListener(connection.new StreamEnds());
        context.pipeline().addAfter(context.name(), null, connection.new SocketEvents());
        context.pipeline().addBefore(context.name(), null, new DelayedPingAck());
        context.pipeline()
                .addBefore(context.name(), null, new Farewell(handler.connection(), () -> connection.isClosing));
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

    private void admit() {
        if (!isAdmitted) {
            isAdmitted = true;
            ConnectionLimiter.admit(context.pipeline());
        }
    }

    Http2ConnectionHandler handler() {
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

    /** @return false if Vert.x should handle the stream */
    private boolean onHeaders(int streamId, Http2Headers headers, boolean endOfStream) {
        admit();
        Http2Stream stream = handler.connection().stream(streamId);
        GrpcExchange exchange = stream == null ? null : stream.getProperty(exchangeKey);
        if (exchange == null) {
            if (stream != null && (streamId > lastAcceptedStream || isOneTooMany(streamId))) {
                refuse(stream);
                return true;
            }
            if (stream == null || !isGrpc(headers)) {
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
        } else if (unsentRefusals > UNSENT_REFUSALS_MAX && client != null) {
            isClosing = true;
            client.closeAtOnce();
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

    private static boolean isGrpc(Http2Headers headers) {
        CharSequence type = headers.get("content-type");
        CharSequence method = headers.method();
        CharSequence path = headers.path();
        if (type == null || path == null || method == null || !"POST".contentEquals(method)) {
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
        int consumed = exchange.onData(data);
        if (endOfStream) {
            exchange.onEnd();
        }
        return consumed + padding;
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
        super.onSettingsRead(ctx, settings);
        admit();
        if (settings.headerTableSize() != null) {
            answers.onHeaderTableChanged();
        }
        unblock();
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
        if (!blocked.isEmpty()) {
            flushSoon(); // a stream may have room only once its queue is sent, and no further update may follow
        }
        unblock();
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
     * Netty counts what is queued for any stream against the connection's window, so one stream that the client does
     * not read would stop all others. A stream with nothing queued therefore only needs both windows open.
     */
    boolean isWritable(Http2Stream stream) {
        Http2RemoteFlowController windows = handler.encoder().flowController();
        return windows.isWritable(stream)
                || !windows.hasFlowControlled(stream)
                        && windows.windowSize(stream) > 0
                        && windows.windowSize(handler.connection().connectionStream()) > 0
                        && context.channel().isWritable();
    }

    /** Calls {@link GrpcExchange#onRoom} when the stream or the socket may be writable again. */
    void awaitRoom(GrpcExchange exchange) {
        blocked.add(exchange);
    }

    private void unblock() {
        for (int i = blocked.size(); i > 0; i--) {
            GrpcExchange exchange = blocked.remove();
            if (!exchange.onRoom()) {
                blocked.add(exchange);
            }
        }
    }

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
    boolean answerAtOnce(Http2Stream stream, byte[] frame) {
        if (!reserveAnswer(stream, frame.length)) {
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
                || context.channel().bytesBeforeWritable() > UNCOUNTED_BACKLOG_BYTES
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
        unblock(); // a stream's queue may be empty now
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
            isClosing = true; // the client is unreachable, so no GOAWAY
            GrpcConnection.this.close();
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
                unblock();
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
            blocked.clear();
            answers.release();
            super.channelInactive(ctx);
        }
    }
}
