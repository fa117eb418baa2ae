package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Netty's HTTP/2 codec for one connection of a server. Its frame listener makes an {@link HttpExchange} of each stream,
 * and may be decorated to take some streams first.
 */
public final class Http2Codec extends Http2ConnectionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Http2Codec.class);

    private final HttpLimits limits;
    private final RoomQueue blocked = new RoomQueue();
    private @Nullable ChannelHandlerContext context;
    private boolean isFlushDue;

    private Http2Codec(
            Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings, HttpLimits limits) {
        super(decoder, encoder, settings, false, false);
        this.limits = limits;
        // By default, the input of sixteen reads is kept, which is up to 2 MiB of direct memory for each connection.
        setDiscardAfterReads(1);
    }

    /** Adds a codec to the end of the pipeline, which sends the server's preface. */
    public static Http2Codec install(
            Channel channel, HttpLimits limits, HeadObserver observer, Consumer<HttpExchange> handler) {
        Http2Codec codec = new Builder(limits, observer, handler).build();
        channel.pipeline().addLast(codec);
        return codec;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) throws Exception {
        context = added;
        super.handlerAdded(added);
        int growth = limits.connectionWindowBytes() - Http2CodecUtil.DEFAULT_WINDOW_SIZE;
        if (growth > 0 && added.channel().isActive()) {
            decoder().flowController().incrementWindowSize(connection().connectionStream(), growth);
        }
        added.flush();
    }

    public ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    /**
     * Netty counts what is queued for any stream against the connection's window, so one stream that the client does
     * not read would stop all others. A stream with nothing queued therefore only needs both windows open.
     */
    public boolean isWritable(Http2Stream stream) {
        Http2RemoteFlowController windows = encoder().flowController();
        if (windows.isWritable(stream)) {
            return true;
        }
        return !windows.hasFlowControlled(stream)
                && windows.windowSize(stream) > 0
                && windows.windowSize(connection().connectionStream()) > 0
                && context().channel().isWritable();
    }

    /** Offers room to the waiter whenever a window or the socket may have some, until it has taken it. */
    public void awaitRoom(RoomQueue.Waiter waiter) {
        blocked.add(waiter);
    }

    /** Each read ends with a flush, so this follows every update of a window too. */
    @Override
    public void flush(ChannelHandlerContext flushed) {
        super.flush(flushed);
        blocked.offer();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext changed) throws Exception {
        super.channelWritabilityChanged(changed);
        if (changed.channel().isWritable()) {
            blocked.offer();
        }
    }

    /** One flush serves all that is written before the loop's next task. */
    void flushSoon() {
        if (!isFlushDue) {
            isFlushDue = true;
            context().executor().execute(() -> {
                isFlushDue = false;
                context().channel().flush();
            });
        }
    }

    void reset(Http2Stream stream, Http2Error reason) {
        if (stream.state() != Http2Stream.State.CLOSED && context().channel().isActive()) {
            var unused =
                    resetStream(context(), stream.id(), reason.code(), context().newPromise());
            context().channel().flush();
        }
    }

    /** After an error Netty names the highest id there is, but a stream that it has not created was never executed. */
    @Override
    public ChannelFuture goAway(
            ChannelHandlerContext ending, int lastStream, long code, ByteBuf data, ChannelPromise promise) {
        boolean isError = code != Http2Error.NO_ERROR.code();
        int last = isError ? Math.min(lastStream, connection().remote().lastStreamCreated()) : lastStream;
        return super.goAway(ending, last, code, data, promise);
    }

    /** A socket that has failed can carry no GOAWAY, and Netty would report the failure to each queued write. */
    @Override
    public void onError(ChannelHandlerContext failed, boolean isOutbound, Throwable cause) {
        if (cause instanceof IOException || !failed.channel().isActive()) {
            var unused = failed.close();
            return;
        }
        if (Http2CodecUtil.getEmbeddedHttp2Exception(cause) == null) {
            LOG.warn("cannot serve the connection from {}", failed.channel().remoteAddress(), cause);
        }
        super.onError(failed, isOutbound, cause);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext failed, Throwable cause) {
        Http2Exception violation = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        if (violation != null) {
            onError(failed, false, violation);
        }
        Connections.fail(failed, violation == null ? cause : violation);
    }

    /** Sends GOAWAY, and closes after the last stream. Any other close waits for none. */
    @Override
    public void userEventTriggered(ChannelHandlerContext triggered, Object event) throws Exception {
        if (event instanceof Shutdown shutdown) {
            gracefulShutdownTimeoutMillis(shutdown.millisMax());
            close(triggered, triggered.newPromise());
            gracefulShutdownTimeoutMillis(0);
        } else {
            super.userEventTriggered(triggered, event);
        }
    }

    private static final class Builder extends AbstractHttp2ConnectionHandlerBuilder<Http2Codec, Builder> {
        private final HttpLimits limits;
        private final HeadObserver observer;
        private final Consumer<HttpExchange> handler;

        Builder(HttpLimits limits, HeadObserver observer, Consumer<HttpExchange> handler) {
            this.limits = limits;
            this.observer = observer;
            this.handler = handler;
        }

        @Override
        protected Http2Codec build() {
            Http2Connection connection = new DefaultHttp2Connection(true);
            // Priorities are obsolete, and their tree costs time for each stream.
            connection
                    .remote()
                    .flowController(new DefaultHttp2RemoteFlowController(
                            connection, new UniformStreamByteDistributor(connection)));
            connection(connection);
            initialSettings(new Http2Settings()
                    .maxConcurrentStreams(limits.streams())
                    .initialWindowSize(limits.streamWindowBytes())
                    .maxHeaderListSize(Math.max(limits.lineBytes(), limits.headerBytes())));
            // Netty would also count the resets of streams that were answered, so Http2Requests counts them instead.
            decoderEnforceMaxRstFramesPerWindow(0, 0);
            encoderEnforceMaxRstFramesPerWindow(limits.resets(), HttpLimits.RESET_WINDOW_SECONDS);
            // Go's server accepts any number, and the listeners keep none.
            decoderEnforceMaxConsecutiveEmptyDataFrames(0);
            gracefulShutdownTimeoutMillis(0);
            return super.build();
        }

        @Override
        protected Http2Codec build(
                Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
            Http2Codec codec = new Http2Codec(decoder, encoder, settings, limits);
            decoder.frameListener(new Http2Requests(codec, limits.resets(), observer, handler));
            return codec;
        }
    }
}
