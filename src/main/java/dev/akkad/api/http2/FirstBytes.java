package dev.akkad.api.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AttributeKey;
import io.vertx.core.http.impl.Http1xOrH2CHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/**
 * Two behaviours of etcd that Vert.x has no option for: TLS on a plain port if the client starts a handshake, and
 * ignoring {@code Upgrade: h2c}. Each handler here removes itself after one message.
 */
final class FirstBytes extends ChannelInboundHandlerAdapter {
    static final AttributeKey<ListenTls> OPTIONAL_TLS = AttributeKey.valueOf(FirstBytes.class, "tls");
    private static final byte TLS_HANDSHAKE = 0x16;

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
        ChannelPipeline pipeline = ctx.pipeline();
        ListenTls tls = ctx.channel().attr(OPTIONAL_TLS).get();
        if (tls != null && read instanceof ByteBuf bytes && bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
            Executor handshakes = ForkJoinPool.commonPool();
            pipeline.addAfter(
                    ctx.name(),
                    "ssl",
                    ctx.channel().remoteAddress() instanceof InetSocketAddress remote
                            ? tls.newHandler(ctx.alloc(), remote.getHostString(), remote.getPort(), handshakes)
                            : tls.newHandler(ctx.alloc(), handshakes));
        }
        ChannelHandlerContext chooser = pipeline.context(Http1xOrH2CHandler.class);
        if (chooser != null) {
            pipeline.addAfter(chooser.name(), null, new VersionChosen());
        }
        leave(ctx, read);
    }

    private static void leave(ChannelHandlerContext ctx, Object read) {
        ctx.fireChannelRead(read);
        if (!ctx.isRemoved()) {
            ctx.pipeline().remove(ctx.handler());
        }
    }

    private static final class VersionChosen extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object read) {
            if (ctx.pipeline().get(ConnectionLimiter.UPGRADE) != null) {
                ctx.pipeline().addBefore(ConnectionLimiter.UPGRADE, null, new NoUpgrade());
            }
            leave(ctx, read);
        }
    }

    private static final class NoUpgrade extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object read) {
            if (read instanceof HttpRequest request
                    && request.headers().contains(HttpHeaderNames.UPGRADE, "h2c", true)) {
                request.headers().remove(HttpHeaderNames.UPGRADE);
            }
            leave(ctx, read);
        }
    }
}
