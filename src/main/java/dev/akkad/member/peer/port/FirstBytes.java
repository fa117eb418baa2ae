package dev.akkad.member.peer.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.akkad.base.Bytes;
import dev.akkad.base.tls.ClientHello;
import dev.akkad.base.tls.HandshakeFailures;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.member.peer.remote.ArteryMode;
import dev.akkad.member.peer.remote.RelayedOrigins;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Tells our connections from Artery's and from HTTP by their first bytes, and hands each on with those unread. */
final class FirstBytes extends ByteToMessageDecoder {
    /** Both marks, and the head of a TLS record, have this length. */
    private static final int HEAD_BYTES = 5;

    private static final int ARTERY_MAGIC = 0x414b4b41; // AKKA
    private static final int ARTERY_STREAM_MAX = 3;
    private static final int TLS_HANDSHAKE = 22;
    private static final int TLS_RECORD_BYTES_MAX = 16 * 1024;

    /** Our name as it stands in a ClientHello's list of protocols. No other field of a member's hello can hold it. */
    private static final byte[] OFFER = ((char) Format.PROTOCOL.length() + Format.PROTOCOL).getBytes(US_ASCII);

    /** A fatal unexpected_message, by which a dialler without TLS knows that it is refused, and slows down. */
    private static final byte[] ALERT = {21, 3, 3, 0, 2, 2, 10};

    private static final byte[] BAD_REQUEST =
            "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n".getBytes(US_ASCII);

    private final PortContext port;
    private final @Nullable TlsContext tls;
    private final PeerPages pages;
    private final DirectTransport transport;
    private final IncomingLimits limits;
    private final Supplier<CompletableFuture<InetSocketAddress>> artery;
    private boolean isWaiting;

    /** @param tls of this listener; null = it has none */
    FirstBytes(
            PortContext port,
            @Nullable TlsContext tls,
            PeerPages pages,
            DirectTransport transport,
            IncomingLimits limits,
            Supplier<CompletableFuture<InetSocketAddress>> artery) {
        this.port = port;
        this.tls = tls;
        this.pages = pages;
        this.transport = transport;
        this.limits = limits;
        this.artery = artery;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < HEAD_BYTES || isWaiting) {
            return;
        }
        int start = in.readerIndex();
        int last = in.getUnsignedByte(start + HEAD_BYTES - 1);
        if (tls != null) {
            decodeHello(context, in, tls);
        } else if (in.getByte(start) < 'A' || in.getByte(start) > 'Z') {
            var unused = context.writeAndFlush(Unpooled.wrappedBuffer(BAD_REQUEST));
            close(context, in);
        } else if (in.getInt(start) != ARTERY_MAGIC) {
            context.pipeline().addLast(pages.handlers()).remove(this);
        } else if (last >= 1 && last <= ARTERY_STREAM_MAX && port.settings().artery() == ArteryMode.PLAIN) {
            relay(context);
        } else {
            context.pipeline().addLast(new Incoming(port, transport, limits)).remove(this);
        }
    }

    private void decodeHello(ChannelHandlerContext context, ByteBuf in, TlsContext tls) {
        int start = in.readerIndex();
        int length = HEAD_BYTES + in.getUnsignedShort(start + HEAD_BYTES - Short.BYTES);
        if (in.getUnsignedByte(start) != TLS_HANDSHAKE
                || length < RelayedOrigins.KEY_BYTES
                || length > HEAD_BYTES + TLS_RECORD_BYTES_MAX) {
            if (in.slice(start, HEAD_BYTES).equals(Unpooled.wrappedBuffer(Format.MARK))) {
                var unused = context.writeAndFlush(Unpooled.wrappedBuffer(ALERT));
            }
            refuse(context, in, HandshakeFailures.NOT_TLS);
        } else if (in.readableBytes() < length) {
            return;
        } else if (in.getUnsignedMedium(start + HEAD_BYTES + 1) > TLS_RECORD_BYTES_MAX) {
            // No member sends such a hello, and the JDK would hold eight times its size for a stranger.
            refuse(context, in, "tls: the ClientHello is too long");
        } else if (!limits.mayShakeHands(origin(context.channel()).getAddress())) {
            refuse(context, in, "too many handshakes at once");
        } else {
            routeHello(context, in, tls, length);
        }
    }

    private void routeHello(ChannelHandlerContext context, ByteBuf in, TlsContext tls, int length) {
        int start = in.readerIndex();
        ClientHello hello = ClientHello.of(ByteBufUtil.getBytes(in, start, length));
        if (ByteBufUtil.indexOf(Unpooled.wrappedBuffer(OFFER), in.slice(start, length)) >= 0) {
            String host = origin(context.channel()).getAddress().getHostAddress();
            secure(context, () -> port.accepting(tls, hello, host), new Incoming(port, transport, limits));
        } else if (port.settings().artery() != ArteryMode.TLS || !hello.mayBeJdkWithoutProtocol()) {
            secure(context, () -> port.acceptingHttp(tls), pages.handlers());
        } else {
            Bytes key = Bytes.wrap(ByteBufUtil.getBytes(in, start, RelayedOrigins.KEY_BYTES));
            if (port.origins().add(key, origin(context.channel()))) {
                context.channel()
                        .closeFuture()
                        .addListener(closed -> port.origins().remove(key));
                relay(context);
            } else {
                refuse(context, in, "tls: repeated ClientHello");
            }
        }
    }

    /** Making an engine reads the certificate files, which may be on a mount that hangs. */
    private void secure(ChannelHandlerContext context, Supplier<SslHandler> accepting, ChannelHandler... behind) {
        isWaiting = true;
        context.channel().config().setAutoRead(false);
        port.offLoop(context.channel(), port.handshakes(), accepting, handler -> {
            context.channel().config().setAutoRead(true);
            Objects.requireNonNull(tls).closeOnRevocation(context.channel(), handler);
            context.pipeline().addLast(handler).addLast(behind).remove(this);
        });
    }

    /** Without this, the decoder would ask for more bytes although reading is off. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        if (!isWaiting) {
            super.channelReadComplete(context);
        }
    }

    private static InetSocketAddress origin(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote
                : new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    /** Waits for an Artery that is still starting, within the limits of an unidentified connection. */
    private void relay(ChannelHandlerContext context) {
        CompletableFuture<InetSocketAddress> address = artery.get();
        if (address.isDone()) {
            relay(context, address.join());
            return;
        }
        isWaiting = true;
        context.channel().config().setAutoRead(false);
        var unused = address.thenAccept(target -> PeerPort.unlessClosed(port.loop(), () -> relay(context, target)));
    }

    private void relay(ChannelHandlerContext context, InetSocketAddress target) {
        if (context.channel().isActive()) {
            limits.identified(context.channel()); // Artery has limits of its own
            Relay.start(port, context.channel(), target);
            context.pipeline().remove(this);
        }
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in, String reason) {
        port.rejections().onInbound(context.channel().remoteAddress(), new SSLException(reason));
        close(context, in);
    }

    private static void close(ChannelHandlerContext context, ByteBuf in) {
        in.skipBytes(in.readableBytes());
        var unused = context.close();
    }

    /** What is left when a connection ends undecided is not worth a decision. */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {}

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        port.fail(context.channel(), failure);
    }
}
