package dev.akkad.api.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.concurrent.TimeUnit;

/**
 * Lets the acknowledgement of a busy client's ping leave with the next response, like TCP's delayed ACK. Go's client
 * pings after every response to estimate the bandwidth, and a packet for each answer costs both sides a system call
 * and the client a wake-up.
 *
 * <p>Sits between the codec and the socket. It only postpones flushes, so the order of the frames stays as it is.
 */
final class DelayedPingAck extends ChannelOutboundHandlerAdapter {
    /**
     * The longest delay. It must outlast a busy member's round through all its connections. A ping that follows a
     * longer pause, as a keep-alive does, is answered at once.
     */
    static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int TYPE_AT = 3;
    private static final int FLAGS_AT = 4;

    private enum Unflushed {
        NOTHING,
        DELAYED_ACK,
        MORE
    }

    private Unflushed unflushed = Unflushed.NOTHING;
    private long ackedNanos;
    private boolean isTimerSet;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ackedNanos = context.executor().ticker().nanoTime() - DELAY_NANOS;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        boolean mayWait = false;
        if (message instanceof ByteBuf frame && isPingAck(frame)) {
            long now = context.executor().ticker().nanoTime();
            mayWait = unflushed == Unflushed.NOTHING && now - ackedNanos < DELAY_NANOS;
            ackedNanos = now;
        }
        unflushed = mayWait ? Unflushed.DELAYED_ACK : Unflushed.MORE;
        var unused = context.write(message, promise);
    }

    private static boolean isPingAck(ByteBuf frame) {
        return frame.readableBytes() == Http2CodecUtil.FRAME_HEADER_LENGTH + Http2CodecUtil.PING_FRAME_PAYLOAD_LENGTH
                && frame.getByte(frame.readerIndex() + TYPE_AT) == Http2FrameTypes.PING
                && frame.getByte(frame.readerIndex() + FLAGS_AT) == Http2Flags.ACK;
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (unflushed != Unflushed.DELAYED_ACK) {
            flushNow(context);
        } else if (!isTimerSet) {
            // Never cancelled, so that one timer serves many pings.
            isTimerSet = true;
            var unused = context.executor().schedule(() -> onTimer(context), DELAY_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer(ChannelHandlerContext context) {
        isTimerSet = false;
        if (unflushed == Unflushed.DELAYED_ACK) {
            flushNow(context);
        }
    }

    private void flushNow(ChannelHandlerContext context) {
        unflushed = Unflushed.NOTHING;
        context.flush();
    }
}
