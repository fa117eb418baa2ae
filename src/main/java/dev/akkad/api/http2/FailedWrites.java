package dev.akkad.api.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2LifecycleManager;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;

/**
 * Closes a connection whose socket fails a write. Vert.x would report that to each stream, and fail on those it did not
 * create.
 */
record FailedWrites(Http2LifecycleManager codec) implements Http2LifecycleManager {
    @Override
    public void onError(ChannelHandlerContext ctx, boolean outbound, Throwable cause) {
        if (cause instanceof IOException || !ctx.channel().isActive()) {
            var unused = ctx.close();
        } else {
            codec.onError(ctx, outbound, cause);
        }
    }

    @Override
    public void closeStreamLocal(Http2Stream stream, ChannelFuture future) {
        codec.closeStreamLocal(stream, future);
    }

    @Override
    public void closeStreamRemote(Http2Stream stream, ChannelFuture future) {
        codec.closeStreamRemote(stream, future);
    }

    @Override
    public void closeStream(Http2Stream stream, ChannelFuture future) {
        codec.closeStream(stream, future);
    }

    @Override
    public ChannelFuture resetStream(ChannelHandlerContext ctx, int stream, long code, ChannelPromise promise) {
        return codec.resetStream(ctx, stream, code, promise);
    }

    @Override
    public ChannelFuture goAway(
            ChannelHandlerContext ctx, int lastStream, long code, ByteBuf data, ChannelPromise promise) {
        return codec.goAway(ctx, lastStream, code, data, promise);
    }
}
