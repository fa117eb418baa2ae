package dev.akkad.api.port;

import dev.akkad.base.tls.ClientHello;
import dev.akkad.base.tls.HandshakeLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Waits for a client's first TLS record, and then for its turn among the {@link Handshakes}. Then it gives its place
 * and the unread bytes to the handler that suits the hello.
 */
final class HelloReader extends ByteToMessageDecoder {
    /** A client sends nothing after its hello until it is answered. The rest is for the heads of its records. */
    private static final int WAITING_BYTES_MAX = HandshakeLimits.MESSAGE_BYTES_MAX + (1 << 10);

    private final ListenTls tls;
    private final Handshakes handshakes;
    private final ConnectionLimiter limiter;
    private boolean isComplete;

    HelloReader(ListenTls tls, Handshakes handshakes, ConnectionLimiter limiter) {
        this.tls = tls;
        this.handshakes = handshakes;
        this.limiter = limiter;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() > WAITING_BYTES_MAX) {
            in.skipBytes(in.readableBytes());
            var unused = context.close();
        } else if (!isComplete && !ClientHello.isIncomplete(in.nioBuffer())) {
            isComplete = true;
            limiter.onHeld();
            Handshakes.Arrival arrival = handshakes.add(new Waiting(context));
            context.channel().closeFuture().addListener(closed -> handshakes.remove(arrival));
        }
    }

    /** Nothing that has not passed TLS may reach the next handler. */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        in.skipBytes(in.readableBytes());
    }

    private final class Waiting implements Handshakes.Hello {
        private final ChannelHandlerContext context;

        Waiting(ChannelHandlerContext context) {
            this.context = context;
        }

        /** Parsed anew, so that a waiting hello is not held twice. */
        private ClientHello hello() {
            return ClientHello.of(ByteBufUtil.getBytes(internalBuffer()));
        }

        @Override
        public boolean isFromGrpc() {
            return hello().isFromGrpc();
        }

        @Override
        public void begin(Executor cryptography) {
            limiter.onHandshakeBegun();
            try {
                context.pipeline()
                        .replace(HelloReader.this, null, tls.handler(hello(), context.channel(), cryptography));
            } catch (RuntimeException e) {
                context.fireExceptionCaught(e);
            }
        }

        @Override
        public void close() {
            var unused = context.close();
        }
    }
}
