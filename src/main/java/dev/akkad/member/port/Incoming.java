package dev.akkad.member.port;

import dev.akkad.base.Bytes;
import dev.akkad.member.link.Introduction;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.remote.AddressCheck;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The acceptor's end of one connection: greets, reads the introduction, then delivers payloads. */
final class Incoming extends ChannelInboundHandlerAdapter {
    /** A ping may wait behind megabytes; the dialler must hear meanwhile that they arrive. */
    private static final int BYTES_PER_RECEIPT = 64 * 1024;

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
        Channel channel = context.channel();
        try {
            sinceReceipt += in.readableBytes();
            while (in.isReadable() && channel.isOpen()) {
                if (body == null) {
                    readLength(channel, in);
                }
                if (body != null) {
                    readBody(channel, in, body);
                }
            }
        } finally {
            in.release();
        }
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
        body = new byte[length];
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
            case PAYLOADS -> transport.deliver(from, Bytes.wrap(target));
        }
    }

    private void onMark(Channel channel, byte[] mark) throws ProtocolException {
        if (!Arrays.equals(mark, Format.MARK)) {
            throw new ProtocolException("not a member");
        }
        stage = Stage.CHECK;
        AddressCheck check = port.settings().addressCheck();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null
                || check == AddressCheck.SKIP
                || !(channel.remoteAddress() instanceof InetSocketAddress origin)) {
            greet(channel);
            return;
        }
        SSLSession session = tls.engine().getSession();
        try {
            port.lookups().execute(() -> {
                if (!check.admits(session, origin.getAddress(), port.rejections())) {
                    var unused = channel.close();
                } else if (check == AddressCheck.REFUSE) {
                    PeerPort.unlessClosed(port.loop(), () -> greet(channel));
                }
            });
        } catch (RejectedExecutionException e) {
            if (check == AddressCheck.REFUSE) {
                throw e;
            }
        }
        if (check == AddressCheck.LOG) {
            greet(channel); // a slow name server must not delay a peer that is admitted anyway
        }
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
    public void channelInactive(ChannelHandlerContext context) {
        if (stage == Stage.PAYLOADS && body != null) {
            port.traffic().dropped(Reason.INCOMPLETE, from, 1);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        SSLException refusal = PortContext.tlsFailure(failure);
        if (refusal != null && stage == Stage.MARK) {
            port.rejections().onInbound(refusal);
        }
        port.fail(context.channel(), failure);
    }
}
