package dev.akkad.api.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import java.util.function.BooleanSupplier;

/**
 * Sends GOAWAY(PROTOCOL_ERROR) before a connection is closed for an HTTP/2 violation. Vert.x fails on streams that it
 * did not create and closes without one. Sits between the codec and the socket.
 */
final class Farewell extends ChannelOutboundHandlerAdapter {
    private static final int PAYLOAD_BYTES = 8;
    private static final int GO_AWAY = 7;

    private final Http2Connection connection;
    private final BooleanSupplier isSuppressed;

    /** @param isSuppressed whether the connection is closing for another reason */
    Farewell(Http2Connection connection, BooleanSupplier isSuppressed) {
        this.connection = connection;
        this.isSuppressed = isSuppressed;
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (!ctx.channel().isActive() || connection.goAwaySent() || isSuppressed.getAsBoolean()) {
            var unused = ctx.close(promise);
            return;
        }
        ByteBuf frame = ctx.alloc().buffer(9 + PAYLOAD_BYTES);
        frame.writeMedium(PAYLOAD_BYTES).writeByte(GO_AWAY).writeByte(0).writeInt(0);
        frame.writeInt(connection.remote().lastStreamCreated());
        frame.writeInt((int) Http2Error.PROTOCOL_ERROR.code());
        var unused = ctx.writeAndFlush(frame).addListener(sent -> closeNow(ctx, promise));
    }

    private static void closeNow(ChannelHandlerContext ctx, ChannelPromise promise) {
        var unused = ctx.close(promise);
    }
}
