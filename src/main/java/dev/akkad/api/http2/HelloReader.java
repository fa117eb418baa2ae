package dev.akkad.api.http2;

import dev.akkad.tls.ClientHello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * Waits for a client's first TLS record, then gives its place and the unread bytes to the handler that suits it. {@link
 * ConnectionLimiter} limits the wait.
 */
final class HelloReader extends ByteToMessageDecoder {
    private static final SSLEngine NEVER_USED = engineWithoutKeys();

    private final Function<ClientHello, SslHandler> choice;

    private HelloReader(Function<ClientHello, SslHandler> choice) {
        this.choice = choice;
    }

    /** Vert.x wants an {@link SslHandler} before the first byte. This one turns into a reader when it is added. */
    static SslHandler placeholder(Function<ClientHello, SslHandler> choice) {
        return new SslHandler(NEVER_USED) {
            @Override
            public void handlerAdded(ChannelHandlerContext ctx) {
                ctx.pipeline().replace(this, ctx.name(), new HelloReader(choice));
            }

            /** The inherited method would report a failed handshake. */
            @Override
            public void handlerRemoved0(ChannelHandlerContext ctx) {}
        };
    }

    private static SSLEngine engineWithoutKeys() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return context.createSSLEngine();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (!ClientHello.isIncomplete(in.nioBuffer())) {
            ctx.pipeline().replace(this, ctx.name(), choice.apply(ClientHello.of(ByteBufUtil.getBytes(in))));
        }
    }

    /** Nothing that has not passed TLS may reach the next handler. */
    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        in.skipBytes(in.readableBytes());
    }
}
