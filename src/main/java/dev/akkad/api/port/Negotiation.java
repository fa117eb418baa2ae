package dev.akkad.api.port;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.base.net.http.Connections;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what one connection speaks, and passes it to the {@link Site}. As with etcd, a port may serve TLS beside
 * plain text, a client without TLS may begin with HTTP/2, and {@code Upgrade: h2c} is ignored.
 */
final class Negotiation {
    private static final byte TLS_HANDSHAKE = 0x16;

    private final Channel channel;
    private final PortLoop loop;
    private final ConnectionLimiter limiter;
    private final Site site;

    Negotiation(Channel channel, PortLoop loop, ConnectionLimiter limiter, Site site) {
        this.channel = channel;
        this.loop = loop;
        this.limiter = limiter;
        this.site = site;
    }

    void requireTls(ListenTls tls) {
        channel.pipeline().addLast(new HelloReader(tls, loop.handshakes, limiter), new AfterHandshake(false));
    }

    /** @param tls is used if the client begins a handshake; null = never */
    void awaitFirstBytes(@Nullable ListenTls tls) {
        channel.pipeline().addLast(new FirstBytes(tls));
    }

    private final class FirstBytes extends ByteToMessageDecoder {
        private final @Nullable ListenTls optionalTls;

        FirstBytes(@Nullable ListenTls optionalTls) {
            this.optionalTls = optionalTls;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
            int length = Math.min(preface.readableBytes(), in.readableBytes());
            if (optionalTls != null && in.getByte(in.readerIndex()) == TLS_HANDSHAKE) {
                channel.pipeline()
                        .addLast(new HelloReader(optionalTls, loop.handshakes, limiter), new AfterHandshake(true));
            } else if (!site.takesPlainHttp2() || !ByteBufUtil.equals(preface, 0, in, in.readerIndex(), length)) {
                site.serveHttp1(loop, channel, limiter);
            } else if (length == preface.readableBytes()) {
                site.serveHttp2(loop, channel, limiter);
            } else {
                return;
            }
            context.pipeline().remove(this);
        }

        @Override
        protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            in.skipBytes(in.readableBytes());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.fail(context, cause);
        }
    }

    private final class AfterHandshake extends ApplicationProtocolNegotiationHandler {
        private final boolean isAlsoPlain;

        AfterHandshake(boolean isAlsoPlain) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.isAlsoPlain = isAlsoPlain;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            ClientConnection counted = ClientConnection.of(channel);
            if (counted != null) {
                counted.onHandshake();
            }
            if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                site.serveHttp2(loop, channel, limiter);
                return;
            }
            limiter.onHeadExpected();
            if (isAlsoPlain) {
                awaitFirstBytes(null);
            } else {
                site.serveHttp1(loop, channel, limiter);
            }
        }

        /** {@link ListenTls} logs a failed handshake. Netty would log it again, and an aborted one too. */
        @Override
        protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
            var unused = context.close();
        }

        /** Netty would log it, and remove this handler. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.fail(context, cause);
        }
    }
}
