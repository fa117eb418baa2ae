package dev.akkad.api.port;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.base.PendingConnections;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.net.http.HeadObserver;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The first handler of a connection. It counts the connection as pending while its client owes a TLS hello, the rest of
 * a handshake, its first answer over HTTP/2, or the rest of any head over HTTP/1. The number and the age of pending
 * connections are limited, so slow clients cannot exhaust the port.
 *
 * <p>Above the limit the oldest is closed, so a prompt client always gets in. Handshakes have a higher limit. When a
 * crowd returns, each evicted client would dial again and evict another, so that none finishes.
 */
public final class ConnectionLimiter extends ChannelInboundHandlerAdapter implements HeadObserver {
    static final long TIMEOUT_MILLIS = 10_000;

    /** More than a handshake or an ordinary request head takes, which are part of what each connection counts. */
    private static final int USUAL_HEAD_BYTES = 8 << 10;

    /**
     * The limits of one event loop.
     *
     * @param timeoutMillis a connection that is pending for longer is closed
     * @param graceMillis a younger connection is evicted only at {@code hardLimit}
     * @param softLimit from this many on, a new connection evicts the oldest
     * @param hardLimit never exceeded
     * @param handshakesMax takes the place of a lower limit on a TLS listener
     */
    public record Limits(long timeoutMillis, long graceMillis, int softLimit, int hardLimit, int handshakesMax) {
        private static final int HANDSHAKES_MAX = 16_384;

        public static Limits forOneOf(int eventLoops) {
            long handshakes = Math.min(HANDSHAKES_MAX, HeapPlan.ofThisProcess().handshakes());
            return new Limits(TIMEOUT_MILLIS, 1_000, 512, 4_096, (int) handshakes / eventLoops);
        }

        Limits ofHandshakes() {
            return new Limits(
                    timeoutMillis,
                    graceMillis,
                    Math.max(softLimit, handshakesMax),
                    Math.max(hardLimit, handshakesMax),
                    handshakesMax);
        }

        PendingConnections.Limits pending() {
            return new PendingConnections.Limits(softLimit, hardLimit, TimeUnit.MILLISECONDS.toNanos(graceMillis));
        }
    }

    private final PortLoop loop;
    private final Channel channel;
    private final boolean requiresTls;
    private final @Nullable ClientConnection connection;

    /** Received since the connection became pending. */
    private long headBytes;

    private boolean isHeld;

    /** Null unless the connection is pending. */
    private @Nullable PendingClients queue;

    ConnectionLimiter(PortLoop loop, Channel channel, boolean requiresTls) {
        this.loop = loop;
        this.channel = channel;
        this.requiresTls = requiresTls;
        this.connection = ClientConnection.of(channel);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (connection != null) {
            connection.onRegistered();
        }
        enter(requiresTls ? loop.handshaking : loop.requesting);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        int size = bytes instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        context.fireChannelRead(bytes);
        if ((queue != null || isHeld) && !holdHead(headBytes + size)) {
            var unused = context.close();
        }
    }

    private boolean holdHead(long bytes) {
        boolean isLong = Math.max(bytes, headBytes) > USUAL_HEAD_BYTES;
        headBytes = bytes;
        return !isLong || connection == null || connection.holdHead(bytes);
    }

    /** The client has done its part, and now waits for the member: in {@link Handshakes}, or for the preface. */
    @Override
    public void onHeld() {
        isHeld = true;
        leaveQueue();
    }

    void onHandshakeBegun() {
        enter(loop.handshaking);
    }

    /** A request head can hold far more than a handshake, so it has the lower limit. */
    void onHeadExpected() {
        enter(loop.requesting);
    }

    @Override
    public void onHeadIncomplete() {
        if (queue == null) {
            onHeadExpected();
        }
    }

    @Override
    public void onHead() {
        leave();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        leave();
    }

    private void enter(PendingClients others) {
        leave();
        if (channel.isOpen()) {
            queue = others;
            others.add(channel);
        }
    }

    private void leave() {
        isHeld = false;
        holdHead(0);
        leaveQueue();
    }

    private void leaveQueue() {
        if (queue != null) {
            queue.remove(channel);
            queue = null;
        }
    }
}
