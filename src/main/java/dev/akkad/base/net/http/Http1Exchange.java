package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An exchange over HTTP/1, which has its connection to itself and may turn it into a websocket. */
public final class Http1Exchange extends HttpExchange {
    private static final String LINE_END = "\r\n";

    private final Http1Connection connection;
    private final HttpRequest request;
    /** Netty's decoder keeps a buffer as long as the longest line, which nothing counts after the response. */
    private final boolean hasLongHead;

    private boolean keepsAlive;
    private boolean outlastsHalfClose;
    private boolean hasRequestEnded;
    private boolean isResponseSent;
    private @Nullable Runnable upgrade;

    /** Of a chunk that takes several writes; 0 = there is none. */
    private long chunkBytes;

    private long chunkBytesWritten;

    Http1Exchange(Http1Connection connection, Channel channel, HttpRequest request) {
        super(new RequestHead(request.method().name(), request.uri(), request.headers(), channel));
        this.connection = connection;
        this.request = request;
        this.hasLongHead = head().length() > RequestHead.SHORT_BYTES_MAX;
        this.keepsAlive = HttpUtil.isKeepAlive(request) && !hasLongHead;
    }

    void continueIfExpected() {
        if (HttpUtil.is100ContinueExpected(request)) {
            var unused = channel()
                    .writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    /** For a request after which the connection cannot be read any further. */
    void refuse(HttpResponseStatus status) {
        keepsAlive = false;
        respond(status.code(), "");
    }

    void onRequestEnd() {
        hasRequestEnded = true;
        receiveEnd();
        if (upgrade != null) {
            channel().eventLoop().execute(upgrade); // it replaces the decoder, which is running now
        }
    }

    boolean wantsInput() {
        return !hasRequestEnded && !isPaused();
    }

    boolean isComplete() {
        return (hasRequestEnded || hasLongHead) && isResponseSent;
    }

    boolean keepsAlive() {
        return keepsAlive;
    }

    /** Unless this holds, a half-close cancels the request, as in Go's server. */
    boolean needsNoInput() {
        return hasRequestEnded && (outlastsHalfClose || hasEnded());
    }

    @Override
    public void outlastHalfClose() {
        outlastsHalfClose = true;
    }

    @Override
    void onPauseChanged() {
        connection.advance();
    }

    @Override
    void writeHead(HttpResponseStatus status) {
        boolean isOld = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        boolean hasLength = responseHeaders.contains(HttpHeaderNames.CONTENT_LENGTH)
                || status.equals(HttpResponseStatus.NOT_MODIFIED);
        if (!hasLength && isOld) {
            keepsAlive = false; // HTTP/1.0 has no chunks, so the close ends the body
        } else if (!hasLength && !head().is("HEAD")) {
            responseHeaders.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        HttpResponse response =
                new DefaultHttpResponse(isOld ? HttpVersion.HTTP_1_0 : HttpVersion.HTTP_1_1, status, responseHeaders);
        HttpUtil.setKeepAlive(response, keepsAlive);
        var unused = channel().write(response, channel().voidPromise());
    }

    @Override
    public boolean hasChunks() {
        return request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && !responseHeaders.contains(HttpHeaderNames.CONTENT_LENGTH);
    }

    @Override
    public void beginChunk(long bytes) {
        if (hasChunks() && chunkBytes == 0) {
            chunkBytes = bytes;
            chunkBytesWritten = 0;
        }
    }

    @Override
    void writeData(ByteBuf data, boolean isLast, ChannelPromise promise) {
        if (chunkBytes == 0) {
            writeContent(data, isLast, promise);
            return;
        }
        long left = chunkBytes - chunkBytesWritten - data.readableBytes();
        ChannelHandlerContext encoder = channel().pipeline().context(HttpResponseEncoder.class);
        if (encoder == null || left < 0 || (isLast && left > 0)) {
            // The client would take other bytes for a part of this chunk, or its rest for the next one.
            data.release();
            breakOff();
            promise.tryFailure(new ClosedChannelException());
            return;
        }
        ByteBuf before =
                ascii(chunkBytesWritten == 0 && data.isReadable() ? Long.toHexString(chunkBytes) + LINE_END : "");
        chunkBytesWritten += data.readableBytes();
        chunkBytes = left == 0 ? 0 : chunkBytes;
        // This write begins behind the encoder, which would make a chunk of it.
        var unused = encoder.write(
                Unpooled.wrappedBuffer(before, data, ascii(left == 0 ? LINE_END : "")),
                isLast ? channel().newPromise() : promise);
        if (isLast) {
            writeContent(Unpooled.EMPTY_BUFFER, true, promise);
        }
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void writeContent(ByteBuf data, boolean isLast, ChannelPromise promise) {
        HttpContent content =
                isLast ? new DefaultLastHttpContent(data, EmptyHttpHeaders.INSTANCE) : new DefaultHttpContent(data);
        var unused = channel().write(content, promise);
    }

    @Override
    void flush() {
        channel().flush();
    }

    @Override
    void breakOff() {
        connection.close();
    }

    @Override
    void onResponseSent() {
        isResponseSent = true;
        super.onResponseSent();
        connection.advance();
    }

    public boolean asksForWebSocket() {
        return head().is("GET")
                && request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && request.headers().containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
                && request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /**
     * Answers with the handshake of a websocket, or with the reason why there is none. Frames are not compressed,
     * because a small one could inflate without bound.
     *
     * @param protocol is chosen if the client offers it
     */
    public void upgrade(String protocol, int frameBytesMax, Consumer<WebSocket> then) {
        WebSocketDecoderConfig frames = WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(frameBytesMax)
                .build();
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(head().target(), protocol, frames).newHandshaker(request);
        if (handshaker == null) {
            responseHeaders.set(HttpHeaderNames.SEC_WEBSOCKET_VERSION, WebSocketVersion.V13.toHttpHeaderValue());
            respond(HttpResponseStatus.UPGRADE_REQUIRED.code(), "");
        } else {
            upgrade = () -> shakeHands(handshaker, then);
        }
    }

    private void shakeHands(WebSocketServerHandshaker handshaker, Consumer<WebSocket> then) {
        if (!channel().isActive()) {
            return;
        }
        WebSocket socket = new WebSocket(head(), meter);
        DefaultFullHttpRequest whole = new DefaultFullHttpRequest(
                request.protocolVersion(),
                request.method(),
                request.uri(),
                Unpooled.EMPTY_BUFFER,
                request.headers(),
                EmptyHttpHeaders.INSTANCE);
        channel().pipeline().addLast(socket.frames);
        try {
            var unused = handshaker.handshake(
                    channel(), whole, responseHeaders, channel().newPromise());
        } catch (WebSocketHandshakeException | IndexOutOfBoundsException malformed) {
            channel().pipeline().remove(socket.frames);
            respond(HttpResponseStatus.BAD_REQUEST.code(), "");
            return;
        }
        if (connection.leave()) {
            ChannelPipeline pipeline = channel().pipeline();
            pipeline.addBefore(pipeline.context(WebSocketFrameDecoder.class).name(), null, socket.arrivals);
            socket.open(then);
        } else {
            var unused = channel().close();
        }
    }
}
