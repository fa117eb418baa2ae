package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;
import org.jspecify.annotations.Nullable;

/** An exchange over HTTP/2: one stream. While it is paused, it holds at most one window of input. */
public final class Http2Exchange extends HttpExchange {

    private final Http2Requests requests;
    private final Http2Codec codec;
    private final Http2Stream stream;

    /** The response's head, until it is known whether any data follows. */
    private @Nullable Http2Headers unwrittenHead;

    Http2Exchange(Http2Requests requests, Http2Codec codec, Http2Stream stream, RequestHead head) {
        super(head);
        this.requests = requests;
        this.codec = codec;
        this.stream = stream;
    }

    /** Whether its connection has no other stream. */
    public boolean isAlone() {
        return codec.connection().numActiveStreams() == 1;
    }

    /** Resets the stream without a response. The client may repeat the request. */
    public void refuse() {
        closed();
        requests.refuse(stream, Http2Error.REFUSED_STREAM);
    }

    void continueIfExpected() {
        if (head().headers().contains(HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE, true)) {
            Http2Headers headers = new DefaultHttp2Headers().status(HttpResponseStatus.CONTINUE.codeAsText());
            writeHeaders(headers, false, channel().newPromise());
        }
    }

    @Override
    void onConsumed(int bytes) {
        try {
            if (codec.decoder().flowController().consumeBytes(stream, bytes)) {
                codec.flushSoon();
            }
        } catch (Http2Exception e) {
            codec.onError(codec.context(), false, e);
        }
    }

    @Override
    public boolean isWritable() {
        return !isClosed() && codec.isWritable(stream);
    }

    @Override
    void awaitRoom() {
        codec.awaitRoom(this::offerRoom);
    }

    @Override
    void writeHead(HttpResponseStatus status) {
        Http2Headers headers = new DefaultHttp2Headers().status(status.codeAsText());
        HttpConversionUtil.toHttp2Headers(responseHeaders, headers);
        unwrittenHead = headers;
    }

    @Override
    void writeData(ByteBuf data, boolean isLast, ChannelPromise promise) {
        Http2Headers headers = unwrittenHead;
        unwrittenHead = null;
        if (headers != null && isLast && !data.isReadable()) {
            writeHeaders(headers, true, promise);
            return;
        }
        if (headers != null) {
            writeHeaders(headers, false, channel().newPromise());
        }
        var unused = codec.encoder().writeData(codec.context(), stream.id(), data, 0, isLast, promise);
    }

    private void writeHeaders(Http2Headers headers, boolean isLast, ChannelPromise promise) {
        ChannelHandlerContext context = codec.context();
        var unused = codec.encoder().writeHeaders(context, stream.id(), headers, 0, isLast, promise);
    }

    @Override
    void flush() {
        codec.flushSoon();
    }

    @Override
    void breakOff() {
        codec.reset(stream, Http2Error.CANCEL);
    }

    /** A reset frees the stream's queue only once the socket has taken it. */
    @Override
    public void drop() {
        if (channel().isWritable()) {
            closed();
            codec.reset(stream, Http2Error.INTERNAL_ERROR);
        } else {
            super.drop();
        }
    }

    @Override
    void onOver() {}

    void onStreamClosed() {
        closed();
        meter.onGone();
    }
}
