package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.ByteProcessor;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Netty's decoder of HTTP/1 requests, as lenient as Go's server: it accepts lines that end with a bare line feed, as in
 * {@code printf 'GET /health HTTP/1.0\n\n' | nc}. It refuses what a proxy could read as another request, such as a
 * control character before it, or a second host.
 *
 * <p>While it is paused, the input waits undecoded and the socket is not read. So a client that pipelines requests
 * makes the member hold one read of them.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private static final int DELETE = 0x7f;

    /** Some clients send an empty line after a body. More than this begins a head, so that its time-out applies. */
    private static final int STRAY_BYTES_MAX = 4;

    /**
     * A chunk's size with its extensions, all trailers, or the blanks and line ends of a head. No budget counts them,
     * and of the first two Go accepts half as much.
     */
    private static final int FRAMING_BYTES_MAX = 8 << 10;

    /** A header of three bytes takes a hundred on the heap. */
    private static final int HEADERS_MAX = 250;

    private static final Pattern LATER_VERSION = Pattern.compile("HTTP/1\\.[2-9]");
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("[^/?:]++://(?:[^/?@]*+@)?+([^/?]++)");

    private enum Position {
        BETWEEN_REQUESTS,
        IN_HEAD,
        IN_BODY
    }

    private final HeadObserver observer;
    private Position position = Position.BETWEEN_REQUESTS;
    private long strayBytes;
    private long framingBytes;
    private long headBytes;
    /** From its first line until its head is complete. */
    private @Nullable HttpRequest arriving;

    private boolean hasRefused;
    private boolean isPaused;
    private boolean hasWaitingInput;

    public RequestDecoder(HttpLimits limits, HeadObserver observer) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.lineBytes())
                .setMaxHeaderSize(limits.headerBytes())
                .setAllowDuplicateContentLengths(true)
                .setStrictLineParsing(false));
        this.observer = observer;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        if (hasRefused) {
            in.skipBytes(in.readableBytes());
            return;
        }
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
            refuse(in, out, new IllegalArgumentException("no method"));
        } else if (position == Position.IN_BODY) {
            decodeBody(context, in, out);
        } else {
            decodeHead(context, in, out);
        }
        out.forEach(this::follow);
        if (out.isEmpty() && (position == Position.IN_HEAD || strayBytes > STRAY_BYTES_MAX)) {
            observer.onHeadIncomplete();
        }
    }

    /** A head counts by {@link RequestHead#length}, so it may not hold much more than that. */
    private void decodeHead(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        int before = in.readableBytes();
        super.decode(context, in, out);
        HttpRequest request = arriving;
        if (request == null) {
            return;
        }
        headBytes += before - in.readableBytes();
        boolean isPadded = !out.isEmpty()
                && headBytes > FRAMING_BYTES_MAX
                && headBytes - new RequestHead("", request.uri(), request.headers(), context.channel()).length()
                        > FRAMING_BYTES_MAX;
        if (request.decoderResult().isSuccess()
                && (isPadded || request.headers().size() > HEADERS_MAX)) {
            request.headers().clear();
            out.clear();
            refuse(in, out, new TooLongHttpHeaderException("too many headers or blanks"));
        }
        if (!out.isEmpty()) {
            arriving = null;
            headBytes = 0;
        }
    }

    /** Netty would let the lines within a body be as long as those of a head. */
    private void decodeBody(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        int before = in.readableBytes();
        super.decode(context, in, out);
        int taken = before - in.readableBytes();
        int content = out.isEmpty() ? 0 : ((HttpContent) out.get(0)).content().readableBytes();
        framingBytes += taken - content;
        if (framingBytes + (taken == 0 ? before : 0) > FRAMING_BYTES_MAX) {
            in.skipBytes(in.readableBytes());
            out.forEach(ReferenceCountUtil::release);
            out.clear();
            throw new TooLongFrameException("a chunk's line or the trailers are too long");
        }
        if (!out.isEmpty()) {
            framingBytes = 0;
        }
    }

    /** A later minor version counts as the latest that the server knows (RFC 9110, 2.5). */
    @Override
    protected HttpMessage createMessage(String[] line) throws Exception {
        boolean isLater = !line[2].equals(HttpVersion.HTTP_1_1.text())
                && LATER_VERSION.matcher(line[2]).matches();
        HttpRequest request = (HttpRequest)
                super.createMessage(isLater ? new String[] {line[0], line[1], HttpVersion.HTTP_1_1.text()} : line);
        arriving = request;
        return request;
    }

    /** The host in a proxy's form of the target takes the place of the header (RFC 9112, 3.2.2). */
    private static void settle(HttpRequest request) {
        HttpHeaders headers = request.headers();
        List<String> encodings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        boolean isKnown = encodings.isEmpty()
                || encodings.size() == 1 && HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(encodings.get(0));
        if (!isKnown || headers.getAll(HttpHeaderNames.HOST).size() > 1) {
            request.setDecoderResult(DecoderResult.failure(new IllegalArgumentException("an ambiguous request")));
        } else if (!request.uri().startsWith("/")) {
            Matcher absolute = ABSOLUTE_TARGET.matcher(request.uri());
            if (absolute.lookingAt()) {
                headers.set(HttpHeaderNames.HOST, absolute.group(1));
            }
        }
    }

    /** Netty skips these when it accepts bare line feeds, and a proxy might read them otherwise. */
    private static boolean isControlOrSpace(int character) {
        return character <= ' ' || character == DELETE;
    }

    private void refuse(ByteBuf in, List<Object> out, Exception reason) {
        hasRefused = true;
        in.skipBytes(in.readableBytes());
        HttpMessage invalid = createInvalidMessage();
        invalid.setDecoderResult(DecoderResult.failure(reason));
        out.add(invalid);
    }

    private void follow(Object decoded) {
        if (decoded instanceof HttpRequest request) {
            if (request.decoderResult().isSuccess()) {
                settle(request);
            }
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
