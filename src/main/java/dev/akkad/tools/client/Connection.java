package dev.akkad.tools.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.akkad.base.net.http.HeldPreface;
import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.collection.IntObjectHashMap;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 client connection for gRPC calls. All methods run on {@link #loop()}.
 *
 * <p>With grpc-java, the load of the benchmark would take the servers' processors; see docs/internals/libraries.md.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
public final class Connection implements ChannelInboundHandler {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    private static final int GRPC_PREFIX_BYTES = 5;
    private static final int LAST_STREAM_ID = Integer.MAX_VALUE - 2;
    /** Receive windows per stream and per connection, large enough not to slow the server down. */
    private static final int STREAM_WINDOW_BYTES = 4 << 20;

    private static final int CONNECTION_WINDOW_BYTES = 64 << 20;
    private static final int OUTPUT_BYTES = 16_384;

    /**
     * Beyond this, requests wait unencoded: the server's windows allow more than a client with many connections has.
     */
    private static final int UNFLUSHED_BYTES_MAX = 256 << 10;

    private final CompletableFuture<Connection> ready = new CompletableFuture<>();
    private final IntObjectHashMap<Exchange> streams = new IntObjectHashMap<>();
    /** Streams partway through sending a message larger than the flow-control windows. */
    private final ArrayDeque<Exchange> partlySent = new ArrayDeque<>();
    /** Exchanges waiting for flow-control credit, in order. */
    private final ArrayDeque<Exchange> waiting = new ArrayDeque<>();

    private final RequestHeaders requestHeaders;
    private final FrameReader reader = new FrameReader(this);
    private final ByteBuf scratch = Unpooled.buffer(512);

    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf output;
    private boolean reading;
    private boolean flushScheduled;
    private volatile boolean open = true;
    /** After GOAWAY: the server accepts no new calls but completes the ones it has accepted. */
    private volatile boolean isDraining;

    private String closeReason = "connection lost";

    private int nextStreamId = 1;
    private long sendWindow = Frame.DEFAULT_WINDOW_BYTES;
    private int streamSendWindow = Frame.DEFAULT_WINDOW_BYTES;
    private int payloadBytesMax = Frame.DEFAULT_PAYLOAD_BYTES;
    private long streamsMax = Long.MAX_VALUE;
    private int ungranted;
    private boolean pingUnanswered;
    private boolean insists;

    Connection(String scheme, String authority) {
        requestHeaders = new RequestHeaders(scheme, authority);
    }

    /** Completes when the server's SETTINGS have arrived. */
    CompletableFuture<Connection> ready() {
        return ready;
    }

    public EventLoop loop() {
        return (EventLoop) context().executor();
    }

    /** Whether it takes new calls. */
    public boolean isOpen() {
        return open && !isDraining;
    }

    public boolean isLost() {
        return !open;
    }

    public boolean hasCalls() {
        return !streams.isEmpty();
    }

    /** The server's limit on concurrent streams. */
    public long streamsMax() {
        return streamsMax;
    }

    /** Opens a stream and sends the exchange's message; on a closed connection the exchange is refused. */
    public void open(Exchange exchange) {
        if (!isOpen()) {
            // Deferred: a caller that reopens from its end callback would otherwise recurse without bound.
            context().executor().execute(() -> exchange.refused(closeReason));
        } else if (exchange.requestLength() + GRPC_PREFIX_BYTES > streamSendWindow / 4 * 3) {
            // Go returns credit only once a quarter of the window is used, so waiting for more may never end.
            sendInBulk(exchange);
        } else {
            send(exchange);
        }
    }

    /** Resets the stream; the exchange gets no further callbacks. */
    public void cancel(Exchange exchange) {
        stopWaiting(exchange);
        int id = exchange.streamId;
        if (id == 0 || streams.remove(id) == null) {
            return;
        }
        forget(exchange);
        if (open) {
            ByteBuf out = output();
            frame(out, 4, Frame.RST_STREAM, 0, id);
            out.writeInt(Frame.CANCEL);
            flushSoon();
            closeIfDrained();
        }
    }

    /** Sends a ping; {@link #isSilent} is true until any byte arrives. */
    public void ping() {
        if (open) {
            pingUnanswered = true;
            ByteBuf out = output();
            frame(out, 8, Frame.PING, 0, 0);
            out.writeLong(0);
            flushSoon();
        }
    }

    /** Whether nothing has come since the last ping. */
    public boolean isSilent() {
        return pingUnanswered;
    }

    /** Closes the connection and fails every open stream with {@code reason}. */
    public void abandon(String reason) {
        closeReason = reason;
        context().close();
    }

    /** Sends a large message in pieces, as the server grants credit. */
    private void sendInBulk(Exchange exchange) {
        startStream(exchange, output());
        int length = GRPC_PREFIX_BYTES + exchange.requestLength();
        ByteBuf whole = Unpooled.buffer(length);
        whole.writeByte(0).writeInt(length - GRPC_PREFIX_BYTES);
        exchange.writeRequest(whole);
        exchange.unsent = whole;
        partlySent.add(exchange);
        sendPieces();
    }

    private void sendPieces() {
        for (int turns = partlySent.size(); turns > 0; turns--) {
            Exchange exchange = partlySent.remove();
            ByteBuf whole = exchange.unsent;
            if (whole != null && !sendPieces(exchange, whole)) {
                partlySent.add(exchange);
            }
        }
    }

    /** Returns whether the whole message has been sent. */
    private boolean sendPieces(Exchange exchange, ByteBuf whole) {
        while (whole.isReadable()) {
            long room = Math.min(payloadBytesMax, Math.min(sendWindow, exchange.sendWindow));
            if (room <= 0 || isCongested()) {
                return false;
            }
            int piece = (int) Math.min(room, whole.readableBytes());
            boolean isLast = piece == whole.readableBytes();
            ByteBuf out = output();
            frame(out, piece, Frame.DATA, isLast && exchange.unary() ? Frame.END_STREAM : 0, exchange.streamId);
            out.writeBytes(whole, piece);
            sendWindow -= piece;
            exchange.sendWindow -= piece;
            flushSoon();
        }
        whole.release();
        exchange.unsent = null;
        return true;
    }

    /** Sends the exchange's message, on its open stream if it has one. */
    public void send(Exchange exchange) {
        if (open && (!waiting.isEmpty() || !trySend(exchange))) {
            waiting.add(exchange);
        }
    }

    public void close() {
        context().close();
    }

    private boolean trySend(Exchange exchange) {
        int length = GRPC_PREFIX_BYTES + exchange.requestLength();
        int streamWindow = exchange.streamId == 0 ? streamSendWindow : exchange.sendWindow;
        if (length > sendWindow || length > streamWindow || isCongested()) {
            return false;
        }
        try {
            write(exchange, length);
            return true;
        } catch (OutOfMemoryError e) {
            dropOutput(); // it may end inside a frame
            abandon("the client is out of memory");
            return false;
        }
    }

    private boolean isCongested() {
        return output != null && output.readableBytes() >= UNFLUSHED_BYTES_MAX
                || !context().channel().isWritable();
    }

    private void dropOutput() {
        if (output != null) {
            output.release();
            output = null;
        }
    }

    private void write(Exchange exchange, int length) {
        ByteBuf out = output();
        if (exchange.streamId == 0) {
            startStream(exchange, out);
        }
        int flags = exchange.unary() ? Frame.END_STREAM : 0;
        if (length <= payloadBytesMax) {
            frame(out, length, Frame.DATA, flags, exchange.streamId);
            out.writeByte(0).writeInt(length - GRPC_PREFIX_BYTES);
            exchange.writeRequest(out);
        } else {
            writeInPieces(exchange, length, flags, out);
        }
        sendWindow -= length;
        exchange.sendWindow -= length;
        flushSoon();
    }

    private void startStream(Exchange exchange, ByteBuf out) {
        int id = nextStreamId;
        if (id > LAST_STREAM_ID) {
            throw new IllegalStateException("all stream ids of the connection are used up");
        }
        nextStreamId += 2;
        exchange.streamId = id;
        exchange.sendWindow = streamSendWindow;
        exchange.ungranted = 0;
        streams.put(id, exchange);
        byte[] block = requestHeaders.block(exchange.path(), exchange.metadata(), scratch);
        frame(out, block.length, Frame.HEADERS, Frame.END_HEADERS, id);
        out.writeBytes(block);
    }

    private void writeInPieces(Exchange exchange, int length, int flags, ByteBuf out) {
        ByteBuf whole = context().alloc().buffer(length);
        try {
            whole.writeByte(0).writeInt(length - GRPC_PREFIX_BYTES);
            exchange.writeRequest(whole);
            while (whole.isReadable()) {
                int piece = Math.min(payloadBytesMax, whole.readableBytes());
                boolean last = piece == whole.readableBytes();
                frame(out, piece, Frame.DATA, last ? flags : 0, exchange.streamId);
                out.writeBytes(whole, piece);
            }
        } finally {
            whole.release();
        }
    }

    private void sendWaiting() {
        sendPieces();
        while (!waiting.isEmpty() && trySend(waiting.element())) {
            waiting.remove();
        }
    }

    private static void frame(ByteBuf out, int length, int type, int flags, int streamId) {
        out.writeMedium(length).writeByte(type).writeByte(flags).writeInt(streamId);
    }

    private ChannelHandlerContext context() {
        if (context == null) {
            throw new IllegalStateException("not connected");
        }
        return context;
    }

    private ByteBuf output() {
        if (output == null) {
            output = context().alloc().ioBuffer(OUTPUT_BYTES);
        }
        return output;
    }

    /** Flushes at the end of the current read, or after the event loop's pending tasks. */
    private void flushSoon() {
        if (!reading && !flushScheduled) {
            flushScheduled = true;
            context().executor().execute(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        ByteBuf out = output;
        if (out != null) {
            output = null;
            context().writeAndFlush(out, context().voidPromise());
            sendWaiting();
        }
    }

    // ---- channel events

    @Override
    public void channelActive(ChannelHandlerContext context) {
        this.context = context;
        ByteBuf out = output();
        out.writeBytes(PREFACE);
        frame(out, 12, Frame.SETTINGS, 0, 0);
        out.writeShort(Frame.SETTING_ENABLE_PUSH).writeInt(0);
        out.writeShort(Frame.SETTING_INITIAL_WINDOW_SIZE).writeInt(STREAM_WINDOW_BYTES);
        grant(0, CONNECTION_WINDOW_BYTES - Frame.DEFAULT_WINDOW_BYTES);
        if (insists) {
            insist();
        }
        flush();
    }

    /** Asks a member that cannot serve yet for its SETTINGS all the same. */
    void insist() {
        insists = true;
        if (context != null && !ready.isDone()) {
            ByteBuf out = output();
            frame(out, 6, Frame.SETTINGS, 0, 0);
            out.writeShort(HeldPreface.SETTING_INSIST).writeInt(1);
            flush();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Http2Exception {
        reading = true;
        pingUnanswered = false;
        reader.read((ByteBuf) message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        flush();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lost();
    }

    @Override
    @SuppressWarnings("deprecation") // Only in ChannelHandler; ChannelInboundHandler declares it anew.
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        closeReason = Reasons.of(cause);
        context.close();
    }

    // Not inherited from Netty's adapter: reading its annotations takes 10 ms of akkadctl's start.

    @Override
    public void handlerAdded(ChannelHandlerContext context) {}

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {}

    @Override
    public void channelRegistered(ChannelHandlerContext context) {}

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.executor().execute(this::sendWaiting);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {}

    private void lost() {
        if (!open) {
            return;
        }
        open = false;
        reader.release();
        dropOutput();
        ready.completeExceptionally(new ConnectException(closeReason));
        List<Exchange> orphans = new ArrayList<>(streams.values());
        waiting.stream().filter(exchange -> exchange.streamId == 0).distinct().forEach(orphans::add);
        streams.clear();
        waiting.clear();
        partlySent.clear();
        orphans.forEach(exchange -> end(exchange, GrpcCode.UNAVAILABLE, closeReason));
    }

    private static void end(Exchange exchange, GrpcCode status, String text) {
        forget(exchange);
        exchange.ended(status, text);
    }

    private static void forget(Exchange exchange) {
        exchange.streamId = 0;
        if (exchange.partial != null) {
            exchange.partial.release();
            exchange.partial = null;
        }
        if (exchange.unsent != null) {
            exchange.unsent.release();
            exchange.unsent = null;
        }
    }

    // ---- frame reader events

    @Nullable
    Exchange stream(int streamId) {
        return streams.get(streamId);
    }

    void streamEnded(int streamId, GrpcCode status, String text) {
        Exchange exchange = streams.remove(streamId);
        if (exchange != null) {
            stopWaiting(exchange);
            end(exchange, status, text);
            closeIfDrained();
        }
    }

    void streamRefused(int streamId, String text) {
        Exchange exchange = streams.remove(streamId);
        if (exchange != null) {
            stopWaiting(exchange);
            forget(exchange);
            exchange.refused(text);
            closeIfDrained();
        }
    }

    /** A stream waits once for each of its messages, and one that stayed would open a new stream. */
    private void stopWaiting(Exchange exchange) {
        waiting.removeIf(exchange::equals);
    }

    private void closeIfDrained() {
        if (isDraining && streams.isEmpty()) {
            close();
        }
    }

    /** The exchange is no longer {@link Exchange#isBehind}. */
    public void caughtUp(Exchange exchange) {
        if (exchange.streamId != 0) {
            received(exchange, 0);
        }
    }

    /** Replenishes the receive windows once half is used, but not for a stream whose consumer is behind. */
    void received(@Nullable Exchange exchange, int bytes) {
        ungranted += bytes;
        if (ungranted >= CONNECTION_WINDOW_BYTES / 2) {
            grant(0, ungranted);
            ungranted = 0;
        }
        if (exchange != null) {
            exchange.ungranted += bytes;
            if (exchange.ungranted >= STREAM_WINDOW_BYTES / 2 && !exchange.isBehind()) {
                grant(exchange.streamId, exchange.ungranted);
                exchange.ungranted = 0;
            }
        }
    }

    private void grant(int streamId, int bytes) {
        ByteBuf out = output();
        frame(out, 4, Frame.WINDOW_UPDATE, 0, streamId);
        out.writeInt(bytes);
        flushSoon();
    }

    void granted(int streamId, int bytes) {
        if (streamId == 0) {
            sendWindow += bytes;
        } else {
            Exchange exchange = streams.get(streamId);
            if (exchange != null) {
                exchange.sendWindow = (int) Math.min(Integer.MAX_VALUE, (long) exchange.sendWindow + bytes);
            }
        }
        sendWaiting();
    }

    void setting(int setting, long value) {
        switch (setting) {
            case Frame.SETTING_HEADER_TABLE_SIZE -> requestHeaders.tableSize(Math.min(value, 4096));
            case Frame.SETTING_MAX_CONCURRENT_STREAMS -> streamsMax = value;
            case Frame.SETTING_MAX_FRAME_SIZE -> payloadBytesMax = (int) value;
            case Frame.SETTING_INITIAL_WINDOW_SIZE -> {
                int change = (int) value - streamSendWindow;
                streams.values().forEach(exchange -> exchange.sendWindow += change);
                streamSendWindow = (int) value;
            }
            default -> {}
        }
    }

    void settingsEnd() {
        frame(output(), 0, Frame.SETTINGS, Frame.ACK, 0);
        flushSoon();
        sendWaiting();
        ready.complete(this);
    }

    void ping(long data) {
        ByteBuf out = output();
        frame(out, 8, Frame.PING, Frame.ACK, 0);
        out.writeLong(data);
        flushSoon();
    }

    void goAway(int lastStreamId, int errorCode, String text) {
        closeReason = "the server closed the connection: error " + errorCode + (text.isEmpty() ? "" : ", " + text);
        isDraining = true;
        List<Exchange> unsent = waiting.stream()
                .filter(exchange -> exchange.streamId == 0)
                .distinct()
                .toList();
        waiting.removeAll(unsent);
        unsent.forEach(exchange -> exchange.refused(closeReason));
        List.copyOf(streams.keySet()).stream()
                .filter(id -> id > lastStreamId)
                .forEach(id -> streamRefused(id, closeReason));
        if (errorCode != 0 || streams.isEmpty()) {
            close();
        }
    }
}
