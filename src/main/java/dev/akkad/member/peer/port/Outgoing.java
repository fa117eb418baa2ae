package dev.akkad.member.peer.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.base.tls.BoringSsl;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.link.Connection;
import dev.akkad.member.peer.link.Introduction;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The dialler's end of one connection. Reports to {@link PeerLinks}, which decides everything. */
final class Outgoing extends ChannelInboundHandlerAdapter {
    /** Payloads reach Netty in pieces, so that neither its native buffers nor one call of TLS grow with them. */
    private static final int PIECE_BYTES = 64 * 1024;

    private static final int HEAD_BYTES_MAX = 2 * Integer.BYTES;

    /** A payload, or a ping alone, of which {@code sent} bytes are with Netty. */
    private static final class Frame {
        private final @Nullable CompositeBytes payload;
        private final boolean withPing;
        private int sent;

        Frame(@Nullable CompositeBytes payload, boolean withPing) {
            this.payload = payload;
            this.withPing = withPing;
        }

        int length() {
            return payload == null ? 0 : payload.length();
        }
    }

    private final PortContext port;
    private final PeerLinks links;
    private final Connection connection;
    private final boolean isTls;
    private final Consumer<Bytes> replies;
    private final Runnable whenEnded;
    private final ByteBuf greeting = Unpooled.buffer(Format.GREETING_BYTES, Format.GREETING_BYTES);
    private final Deque<Frame> queue = new ArrayDeque<>();
    private @Nullable Channel channel;
    /** The reply that is being read. */
    private @Nullable ByteBuffer reply;

    private Connection.Ending ending = Connection.Ending.LOST;
    private long queuedBytes;
    private boolean isClosed;

    Outgoing(PortContext port, PeerLinks links, Connection connection, Consumer<Bytes> replies, Runnable whenEnded) {
        this.port = port;
        this.links = links;
        this.connection = connection;
        this.isTls = PeerUrls.isTls(connection.url());
        this.replies = replies;
        this.whenEnded = whenEnded;
    }

    /** @param connectMillis how long each of the name's addresses is tried */
    void dial(Lookups lookups, int connectMillis) {
        lookups.lookUp(connection.url(), targets -> connect(targets, connectMillis));
    }

    private void connect(List<SocketAddress> targets, int connectMillis) {
        if (isClosed || targets.isEmpty() || port.lacksTlsFor(connection.url())) {
            end();
            return;
        }
        ChannelFuture attempt = Sockets.client(port.loop(), targets.get(0))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(targets.get(0));
        channel = attempt.channel().isRegistered() ? attempt.channel() : null;
        port.await(attempt, () -> {
            if (attempt.isSuccess()) {
                connected(attempt.channel());
            } else {
                connect(targets.subList(1, targets.size()), connectMillis);
            }
        });
    }

    private void connected(Channel opened) {
        opened.closeFuture().addListener(closed -> PeerPort.unlessClosed(port.loop(), this::end));
        opened.pipeline().addLast(this);
        if (!isTls) {
            sendMark(opened);
        } else {
            // Making an engine reads the certificate files.
            port.offLoop(opened, port.lookups(), () -> port.dialling(connection.url()), handler -> {
                Objects.requireNonNull(port.settings().tls()).closeOnRevocation(opened, handler);
                BoringSsl.addDialling(opened.pipeline(), handler);
            });
        }
    }

    private static void sendMark(Channel opened) {
        var unused = opened.writeAndFlush(Unpooled.wrappedBuffer(Format.MARK));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event != SslHandshakeCompletionEvent.SUCCESS) {
            return;
        }
        if (Format.PROTOCOL.equals(
                context.pipeline().get(SslHandler.class).engine().getApplicationProtocol())) {
            ending = Connection.Ending.REFUSED;
            sendMark(context.channel());
        } else {
            var unused = context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            if (isTls && context.pipeline().get(SslHandler.class) == null) {
                // Anybody may have sent these bytes: a TLS server never speaks first.
                ending = Connection.Ending.REFUSED;
                var unused = context.close();
                return;
            }
            if (greeting.isWritable() && in.isReadable()) {
                ending = Connection.Ending.REFUSED;
                greeting.writeBytes(in, Math.min(in.readableBytes(), greeting.writableBytes()));
                if (!greeting.isWritable()) {
                    if (greeting.toString(US_ASCII).startsWith("HTTP/")) {
                        port.rejections().onHttpAnswer(PeerUrls.path(connection.url()));
                    }
                    links.onGreeting(connection, Format.greeting(greeting), now());
                    if (links.isOpen(connection)) {
                        StreamLog.established(port.self(), connection.peer(), connection.lane());
                    }
                }
            }
            if (in.isReadable()) {
                links.onReceipt(connection, now());
                readReplies(in);
            }
        } finally {
            in.release();
        }
    }

    private void readReplies(ByteBuf in) {
        while (in.isReadable() && !isClosed) {
            byte next = in.readByte();
            if (reply == null) {
                reply = next == 0 ? null : ByteBuffer.allocate(Byte.toUnsignedInt(next));
            } else if (!reply.put(next).hasRemaining()) {
                replies.accept(Bytes.wrap(reply.array()));
                reply = null;
            }
        }
    }

    private long now() {
        return port.clock().monotonicMillis();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        SSLException refusal = PortContext.tlsFailure(failure);
        if (refusal != null && greeting.isWritable() && !isClosed) {
            ending = Connection.Ending.REFUSED;
            port.rejections().onOutbound(PeerUrls.path(connection.url()), refusal);
        }
        port.fail(context.channel(), failure);
    }

    private void end() {
        isClosed = true;
        long unsent = queue.stream().filter(frame -> frame.payload != null).count();
        port.traffic().dropped(Reason.CONNECTION_LOST, connection.peer(), unsent);
        queue.clear();
        whenEnded.run();
        links.onEnded(connection, ending, now());
    }

    void introduce(Introduction introduction) {
        if (channel != null) {
            var unused = channel.writeAndFlush(Format.encode(introduction));
        }
    }

    /** @param payload null for a ping alone */
    void write(@Nullable CompositeBytes payload, boolean withPing) {
        Frame frame = new Frame(payload, withPing);
        queue.add(frame);
        queuedBytes += frame.length() + HEAD_BYTES_MAX;
        pump();
    }

    long queuedBytes() {
        return queuedBytes;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            // Not at once: a peer that keeps up would hold the loop for a whole backlog.
            PeerPort.unlessClosed(port.loop(), this::pump);
        }
    }

    private void pump() {
        if (channel == null || queue.isEmpty()) {
            return;
        }
        while (!queue.isEmpty() && channel.isWritable()) {
            var unused = channel.write(nextPiece(channel), channel.voidPromise());
        }
        channel.flush();
    }

    private ByteBuf nextPiece(Channel target) {
        Frame frame = queue.element();
        int length = Math.min(PIECE_BYTES, frame.length() - frame.sent);
        ByteBuf piece = target.alloc().ioBuffer(HEAD_BYTES_MAX + length);
        if (frame.sent == 0 && frame.withPing) {
            piece.writeInt(Format.PING);
        }
        if (frame.payload != null) {
            if (frame.sent == 0) {
                piece.writeInt(frame.length());
            }
            frame.payload.writeTo(piece::writeBytes, frame.sent, length);
        }
        frame.sent += length;
        queuedBytes -= length;
        if (frame.sent == frame.length()) {
            queue.remove();
            queuedBytes -= HEAD_BYTES_MAX;
        }
        return piece;
    }

    /** Later, because closing may report the connection's end, and {@link PeerLinks} is not reentrant. */
    void close() {
        isClosed = true;
        Channel open = channel;
        if (open != null) {
            PeerPort.unlessClosed(port.loop(), () -> {
                var unused = open.close();
            });
        }
    }
}
