package dev.akkad.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ByteProcessor;
import java.util.List;

/**
 * Netty's decoder of HTTP/1 requests, as lenient as Go's server: it accepts lines that end with a bare line feed, as in
 * {@code printf 'GET /health HTTP/1.0\n\n' | nc}, but no control character before a request.
 *
 * <p>While it is paused, the input waits undecoded and the socket is not read. So a client that pipelines requests
 * makes the member hold one read of them.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private static final int DELETE = 0x7f;

    /** Some clients send an empty line after a body. More than this begins a head, so that its time-out applies. */
    private static final int STRAY_BYTES_MAX = 4;

    private enum Position {
        BETWEEN_REQUESTS,
        IN_HEAD,
        IN_BODY
    }

    private final HeadObserver observer;
    private Position position = Position.BETWEEN_REQUESTS;
    private long strayBytes;
    private boolean isPaused;
    private boolean hasWaitingInput;

    public RequestDecoder(HttpLimits limits, HeadObserver observer) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.lineBytes())
                .setMaxHeaderSize(limits.headerBytes())
                .setStrictLineParsing(false));
        this.observer = observer;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        if (isPaused) {
            // Not earlier: only a read shows that a client has gone while it waits for its response.
            hasWaitingInput = true;
            context.channel().config().setAutoRead(false);
            return;
        }
        int first = position == Position.BETWEEN_REQUESTS ? in.forEachByte(ByteProcessor.FIND_NON_CRLF) : -1;
        if (first >= 0) {
            position = Position.IN_HEAD;
            strayBytes = 0;
        } else if (position == Position.BETWEEN_REQUESTS) {
            strayBytes += in.readableBytes();
        }
        if (first >= 0 && isControlOrSpace(in.getUnsignedByte(first))) {
            refuse(in, out);
        } else {
            super.decode(context, in, out);
        }
        out.forEach(this::follow);
        if (out.isEmpty() && (position == Position.IN_HEAD || strayBytes > STRAY_BYTES_MAX)) {
            observer.onHeadIncomplete();
        }
    }

    /** Netty skips these when it accepts bare line feeds, and a proxy might read them otherwise. */
    private static boolean isControlOrSpace(int character) {
        return character <= ' ' || character == DELETE;
    }

    private void refuse(ByteBuf in, List<Object> out) {
        in.skipBytes(in.readableBytes());
        HttpMessage invalid = createInvalidMessage();
        invalid.setDecoderResult(DecoderResult.failure(new IllegalArgumentException("no method")));
        out.add(invalid);
    }

    private void follow(Object decoded) {
        if (decoded instanceof HttpMessage) {
            position = Position.IN_BODY;
            observer.onHead();
        }
        if (decoded instanceof LastHttpContent) {
            position = Position.BETWEEN_REQUESTS;
        }
    }

    void setPaused(boolean paused) {
        isPaused = paused;
    }

    boolean hasWaitingInput() {
        return hasWaitingInput;
    }

    /** Call in a task of its own, because this decoder must not be running. */
    void decodeWaitingInput(ChannelHandlerContext context) throws Exception {
        if (hasWaitingInput && !isPaused) {
            hasWaitingInput = false;
            channelRead(context, Unpooled.EMPTY_BUFFER);
            context.channel().config().setAutoRead(!hasWaitingInput);
            channelReadComplete(context);
        }
    }

    /** Netty would read on, because nothing was decoded. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        if (hasWaitingInput) {
            discardSomeReadBytes();
            context.fireChannelReadComplete();
        } else {
            super.channelReadComplete(context);
        }
    }

    /** After a half-close, Netty would drop the requests that wait. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof ChannelInputShutdownEvent) {
            context.fireUserEventTriggered(event);
        } else {
            super.userEventTriggered(context, event);
        }
    }
}
