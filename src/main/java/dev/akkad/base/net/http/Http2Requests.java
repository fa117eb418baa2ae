package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes an exchange of each stream of an HTTP/2 connection, and passes it the stream's frames. */
final class Http2Requests extends Http2EventAdapter {
    /** A client that sends so many requests without reading their refusals is cut off. */
    private static final int UNREAD_REFUSALS_MAX = 32;

    private final Http2Codec codec;
    private final HeadObserver observer;
    private final Consumer<HttpExchange> handler;
    private final Http2Connection.PropertyKey exchangeKey;
    private final int resetsMax;
    private int unreadRefusals;
    private int resets;
    private long resetsSinceNanos;

    Http2Requests(Http2Codec codec, int resetsMax, HeadObserver observer, Consumer<HttpExchange> handler) {
        this.codec = codec;
        this.resetsMax = resetsMax;
        this.observer = observer;
        this.handler = handler;
        this.exchangeKey = codec.connection().newKey();
        codec.connection().addListener(this);
    }

    /** A client that has only sent its preface may be a mere socket, which must not keep its descriptor. */
    @Override
    public void onSettingsAckRead(ChannelHandlerContext context) {
        observer.onHead();
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
        observer.onHead();
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean isExclusive,
            int padding,
            boolean isLast) {
        onHeadersRead(context, streamId, headers, padding, isLast);
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context, int streamId, Http2Headers headers, int padding, boolean isLast) {
        Http2Stream stream = codec.connection().stream(streamId);
        if (stream == null) {
            return;
        }
        Http2Exchange exchange = stream.getProperty(exchangeKey);
        if (exchange == null && isMalformed(headers)) {
            refuse(stream, Http2Error.PROTOCOL_ERROR);
            return;
        }
        if (exchange == null) {
            exchange = new Http2Exchange(this, codec, stream, RequestHead.of(headers, context.channel()));
            stream.setProperty(exchangeKey, exchange);
            exchange.continueIfExpected();
            exchange.serve(handler);
        }
        if (isLast) {
            exchange.receiveEnd();
        }
    }

    /** See RFC 9113, 8.3.1. */
    private static boolean isMalformed(Http2Headers headers) {
        CharSequence host = headers.get(HttpHeaderNames.HOST);
        CharSequence authority = headers.authority();
        if (headers.method() == null || (host != null && authority != null && !isSame(host, authority))) {
            return true;
        }
        boolean hasTarget = headers.scheme() != null
                && headers.path() != null
                && headers.path().length() > 0;
        return !hasTarget && !isSame(headers.method(), HttpMethod.CONNECT.asciiName());
    }

    private static boolean isSame(CharSequence one, CharSequence other) {
        return AsciiString.contentEqualsIgnoreCase(one, other);
    }

    /** A refused stream stays open until the socket has taken its reset, and is in no budget meanwhile. */
    void refuse(Http2Stream stream, Http2Error reason) {
        unreadRefusals = codec.context().channel().isWritable() ? 0 : unreadRefusals + 1;
        if (unreadRefusals > UNREAD_REFUSALS_MAX) {
            Connections.closeAtOnce(codec.context().channel());
        } else {
            codec.reset(stream, reason);
        }
    }

    /** Returns the bytes whose window the client gets back at once. An exchange returns the others as it reads. */
    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean isLast) {
        Http2Stream stream = codec.connection().stream(streamId);
        Http2Exchange exchange = stream == null ? null : stream.getProperty(exchangeKey);
        if (exchange == null) {
            return data.readableBytes() + padding;
        }
        exchange.receive(data);
        if (isLast) {
            exchange.receiveEnd();
        }
        return padding;
    }

    /** Cancelling a stream after its answer is how clients close it, so only the others can be a flood. */
    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int streamId, long errorCode) throws Http2Exception {
        Http2Stream stream = codec.connection().stream(streamId);
        if (stream != null && stream.isHeadersSent()) {
            return;
        }
        long now = context.executor().ticker().nanoTime();
        if (resets == 0 || now - resetsSinceNanos >= TimeUnit.SECONDS.toNanos(HttpLimits.RESET_WINDOW_SECONDS)) {
            resetsSinceNanos = now;
            resets = 0;
        }
        if (++resets > resetsMax) {
            throw Http2Exception.connectionError(
                    Http2Error.ENHANCE_YOUR_CALM, "too many unanswered streams were reset");
        }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        @Nullable Http2Exchange exchange = stream.removeProperty(exchangeKey);
        if (exchange != null) {
            exchange.onStreamClosed();
        }
    }
}
