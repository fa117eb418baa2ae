package dev.akkad.member.peer.port;

import dev.akkad.base.Bytes;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.link.Introduction;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The acceptor's end of one connection: greets, reads the introduction, then delivers payloads. */
final class Incoming extends ChannelInboundHandlerAdapter {
    /** A ping may wait behind megabytes; the dialler must hear meanwhile that they arrive. */
    private static final int BYTES_PER_RECEIPT = 64 * 1024;

    /** Allocating and decoding more than this would hold up heartbeats: each takes about a millisecond a megabyte. */
    static final int ON_LOOP_BYTES_MAX = 16 << 20;

    private static final long PAUSED_RECEIPT_MILLIS = 20;

    private enum Stage {
        MARK,
        /** The dialler's address is being compared with its certificate; it must send nothing. */
        CHECK,
        INTRODUCTION,
        PAYLOADS
    }

    private final PortContext port;
    private final DirectTransport transport;
    private final IncomingLimits limits;
    /** What had already been read from the socket when reading was paused. */
    private final Queue<ByteBuf> unread = new ArrayDeque<>();
    /** Set while reading is paused; the dialler must not take the connection for a silent one. */
    private @Nullable Future<?> pausedReceipts;

    private Stage stage = Stage.MARK;
    private long from;
    /** The mark, introduction or payload that is being read; null while its length is. */
    private byte @Nullable [] body = new byte[Format.MARK.length];

    private int length;
    /** How many bytes of the body, or of the length, have been read. */
    private int filled;

    private boolean isReserved;
    private int sinceReceipt;

    Incoming(PortContext port, DirectTransport transport, IncomingLimits limits) {
        this.port = port;
        this.transport = transport;
        this.limits = limits;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws ProtocolException {
        ByteBuf in = (ByteBuf) message;
        sinceReceipt += in.readableBytes();
        unread.add(in);
        read(context.channel());
    }

    private void read(Channel channel) throws ProtocolException {
        while (!unread.isEmpty() && pausedReceipts == null && channel.isOpen()) {
            ByteBuf in = unread.element();
            if (body == null) {
                readLength(channel, in);
            }
            if (body != null) {
                readBody(channel, in, body);
            }
            if (!in.isReadable()) {
                unread.remove().release();
            }
        }
    }

    /** One receipt for all that the socket held: each costs both members a system call. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        sendReceiptIfDue(context.channel());
    }

    private void sendReceiptIfDue(Channel channel) {
        if (stage == Stage.PAYLOADS && sinceReceipt >= BYTES_PER_RECEIPT) {
            sendReceipt(channel);
        }
    }

    private void readLength(Channel channel, ByteBuf in) throws ProtocolException {
        for (; filled < Integer.BYTES && in.isReadable(); filled++) {
            length = length << Byte.SIZE | in.readUnsignedByte();
        }
        if (filled < Integer.BYTES) {
            return;
        }
        filled = 0;
        if (length == Format.PING && stage == Stage.PAYLOADS) {
            sinceReceipt = BYTES_PER_RECEIPT;
            return;
        }
        int lengthMax = stage == Stage.PAYLOADS ? port.sizes().payloadBytesMax() : Format.INTRODUCTION_BYTES_MAX;
        if (length < 0 || length > lengthMax || stage == Stage.CHECK) {
            if (stage == Stage.PAYLOADS) {
                port.traffic().dropped(length < 0 ? Reason.MALFORMED : Reason.TOO_LARGE, from, 1);
            }
            throw new ProtocolException("a frame of " + length + " bytes (expected: 0.." + lengthMax + ")");
        }
        isReserved = stage == Stage.PAYLOADS && length > in.readableBytes();
        if (isReserved) {
            limits.reserve(channel, length);
        }
        int size = length;
        if (size > ON_LOOP_BYTES_MAX) {
            pauseFor(channel, () -> new byte[size], allocated -> body = allocated);
        } else {
            body = new byte[size];
        }
    }

    /** Reads nothing until {@code work} is done on another thread, so that the payloads keep their order. */
    private <T> void pauseFor(Channel channel, Supplier<T> work, Consumer<T> then) {
        channel.config().setAutoRead(false);
        Future<?> receipts = port.loop()
                .scheduleWithFixedDelay(
                        () -> sendReceipt(channel),
                        PAUSED_RECEIPT_MILLIS,
                        PAUSED_RECEIPT_MILLIS,
                        TimeUnit.MILLISECONDS);
        pausedReceipts = receipts;
        port.offLoop(channel, port.payloads(), work, result -> {
            receipts.cancel(false);
            pausedReceipts = null;
            then.accept(result);
            channel.config().setAutoRead(true);
            try {
                read(channel);
                sendReceiptIfDue(channel);
            } catch (ProtocolException e) {
                port.fail(channel, e);
            }
        });
    }

    private void readBody(Channel channel, ByteBuf in, byte[] target) throws ProtocolException {
        int count = Math.min(in.readableBytes(), target.length - filled);
        in.readBytes(target, filled, count);
        filled += count;
        if (filled < target.length) {
            return;
        }
        body = null;
        filled = 0;
        if (isReserved) {
            limits.release(channel);
        }
        switch (stage) {
            case MARK -> onMark(channel, target);
            case CHECK, INTRODUCTION -> onIntroduction(channel, Format.introduction(target));
            case PAYLOADS -> onPayload(channel, Bytes.wrap(target));
        }
    }

    private void onPayload(Channel channel, Bytes payload) {
        boolean isRemoved = transport.isRemoved(from);
        if (payload.length() <= ON_LOOP_BYTES_MAX) {
            transport.deliver(from, isRemoved, payload);
            return;
        }
        Supplier<Bytes> delivery = () -> {
            transport.deliver(from, isRemoved, payload);
            return payload;
        };
        pauseFor(channel, delivery, delivered -> {});
    }

    private void onMark(Channel channel, byte[] mark) throws ProtocolException {
        if (!Arrays.equals(mark, Format.MARK)) {
            throw new ProtocolException("not a member");
        }
        stage = Stage.CHECK;
        port.checkAddress(channel, () -> greet(channel));
    }

    private void greet(Channel channel) {
        stage = Stage.INTRODUCTION;
        var unused = channel.writeAndFlush(Format.encode(port.self()));
    }

    private void onIntroduction(Channel channel, Introduction introduction) throws ProtocolException {
        if (!transport.admits(introduction, String.valueOf(channel.remoteAddress()))) {
            throw new ProtocolException("meant for another member");
        }
        stage = Stage.PAYLOADS;
        from = introduction.from().memberId();
        transport.watch(from, channel);
        limits.admitted(channel);
    }

    /** Writes {@code frame} if {@code channel} is a connection that member {@code to} has opened. */
    static void reply(Channel channel, long to, byte[] frame) {
        Incoming incoming = channel.pipeline().get(Incoming.class);
        if (incoming != null && incoming.stage == Stage.PAYLOADS && incoming.from == to && channel.isWritable()) {
            var unused = channel.writeAndFlush(Unpooled.wrappedBuffer(frame), channel.voidPromise());
        }
    }

    private void sendReceipt(Channel channel) {
        sinceReceipt = 0;
        limits.active(channel);
        if (channel.isWritable()) { // a dialler that reads nothing gets nothing
            var unused = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]), channel.voidPromise());
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (stage == Stage.PAYLOADS && (body != null || !unread.isEmpty())) {
            port.traffic().dropped(Reason.INCOMPLETE, from, 1);
        }
        if (pausedReceipts != null) {
            pausedReceipts.cancel(false);
        }
        unread.forEach(ByteBuf::release);
        unread.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        SSLException refusal = PortContext.tlsFailure(failure);
        if (refusal != null && stage == Stage.MARK) {
            port.rejections().onInbound(context.channel().remoteAddress(), refusal);
        }
        port.fail(context.channel(), failure);
    }
}
