package dev.akkad.base.net.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of an HTTP/1 connection in turn. As in Go's server, the next one is decoded only when the socket
 * has taken the previous response, so a client that does not read holds one response.
 */
public final class Http1Connection extends ChannelInboundHandlerAdapter {
    private final Channel channel;
    private final RequestDecoder decoder;
    private final Consumer<HttpExchange> handler;
    private @Nullable Http1Exchange current;
    private boolean isInputShutDown;
    private boolean closesAfterResponse;
    private boolean isDecodingDue;

    /** The connection is closing, or has become a websocket. */
    private boolean isOver;

    private Http1Connection(Channel channel, RequestDecoder decoder, Consumer<HttpExchange> handler) {
        this.channel = channel;
        this.decoder = decoder;
        this.handler = handler;
    }

    /** Adds the handlers to the end of the pipeline. */
    public static void install(
            Channel channel, HttpLimits limits, HeadObserver observer, Consumer<HttpExchange> handler) {
        RequestDecoder decoder = new RequestDecoder(limits, observer);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline()
                .addLast(
                        new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true),
                        new HttpResponseEncoder(),
                        decoder,
                        new Http1Connection(channel, decoder, handler));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof HttpObject part)) {
            context.fireChannelRead(message); // a frame that has followed the request for a websocket
            return;
        }
        try {
            if (!isOver) {
                onPart(part);
                advance();
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void onPart(HttpObject part) {
        Http1Exchange exchange = current;
        if (part instanceof HttpRequest request) {
            begin(request);
        } else if (part.decoderResult().isFailure()) {
            close();
        } else if (exchange != null && part instanceof HttpContent content) {
            exchange.receive(content.content());
            if (content instanceof LastHttpContent) {
                exchange.onRequestEnd();
            }
        }
    }

    private void begin(HttpRequest request) {
        Http1Exchange exchange = new Http1Exchange(this, channel, request);
        HttpResponseStatus refusal = refusal(request);
        current = exchange;
        if (refusal == null) {
            exchange.continueIfExpected();
            exchange.serve(handler);
        } else {
            exchange.refuse(refusal);
            close();
        }
    }

    private static @Nullable HttpResponseStatus refusal(HttpRequest request) {
        Throwable failure = request.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException) {
            return HttpResponseStatus.REQUEST_URI_TOO_LONG;
        }
        if (failure instanceof TooLongHttpHeaderException) {
            return HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
        }
        if (failure != null) {
            return HttpResponseStatus.BAD_REQUEST;
        }
        HttpVersion version = request.protocolVersion();
        boolean isKnown = version.equals(HttpVersion.HTTP_1_1) || version.equals(HttpVersion.HTTP_1_0);
        return isKnown ? null : HttpResponseStatus.NOT_IMPLEMENTED;
    }

    /** Call after any change of the exchange or the connection: decides whether to read on, to wait or to close. */
    void advance() {
        if (isOver) {
            return;
        }
        if (current != null && current.isComplete()) {
            closesAfterResponse |= !current.keepsAlive();
            current = null;
        }
        boolean isPaused = current != null && !current.wantsInput();
        decoder.setPaused(isPaused);
        if (current == null && closesAfterResponse) {
            close();
        } else if (!isPaused && decoder.hasWaitingInput()) {
            decodeSoon();
        } else if (isInputShutDown && (current == null || !current.needsNoInput())) {
            close();
        }
    }

    private void decodeSoon() {
        if (!isDecodingDue) {
            isDecodingDue = true;
            channel.eventLoop().execute(this::decodeWaitingInput);
        }
    }

    private void decodeWaitingInput() {
        isDecodingDue = false;
        ChannelHandlerContext context = channel.pipeline().context(decoder);
        if (context != null && !isOver) {
            try {
                decoder.decodeWaitingInput(context);
                advance();
            } catch (Exception e) {
                Connections.fail(context, e);
            }
        }
    }

    void close() {
        isOver = true;
        var unused = channel.close();
    }

    /** A websocket has taken the connection. Returns whether its client can still send. */
    boolean leave() {
        isOver = true;
        channel.pipeline().remove(this);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        return !isInputShutDown;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        isInputShutDown |= event instanceof ChannelInputShutdownEvent;
        closesAfterResponse |= event instanceof Shutdown;
        advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (current != null) {
            var unused = current.offerRoom();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        isOver = true;
        if (current != null) {
            current.closed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        isOver = true;
        Connections.fail(context, cause);
    }
}
