package dev.akkad.api.http2;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.api.call.ClientConnections;
import dev.akkad.base.PendingConnections;
import dev.akkad.heap.HeapPlan;
import dev.akkad.heap.HeapPool;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number and the age of pending connections: those in a TLS handshake, or with an incomplete request head
 * (the first one, or any later one over HTTP/1). Slow clients therefore cannot exhaust the port.
 *
 * <p>Above the limit the oldest pending connection is closed, so a prompt client always gets in. A pending handshake
 * holds no thread. <p>Handshakes have a higher limit. When a crowd returns they take seconds, and each evicted client
 * would dial again and evict another, so that none finishes.
 *
 *
 * <p>An HTTP/2 connection leaves the limiter with its first frame.
 */
public final class ConnectionLimiter {
    static final long TIMEOUT_MILLIS = 10_000;
    private static final String DECODER = "httpDecoder";
    static final String UPGRADE = "h2c";

    /** More than a handshake or an ordinary request head takes, which are part of what each connection counts. */
    private static final int USUAL_HEAD_BYTES = 8 << 10;

    private final Limits limits;
    private final Map<EventLoop, PendingClients> byLoop = new ConcurrentHashMap<>();
    private final Map<EventLoop, PendingClients> handshakesByLoop = new ConcurrentHashMap<>();

    private volatile @Nullable ClientConnections counted;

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

    public ConnectionLimiter(Limits limits) {
        this.limits = limits;
    }

    /** From now on, connections draw from this heap, and are refused when it has no room. */
    void countIn(HeapPool heap) {
        counted = new ClientConnections(heap);
    }

    /** A handler for one listener: every accepted connection passes it before Vert.x sets up its pipeline. */
    ChannelHandler acceptor(boolean isTls) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object accepted) {
                Channel channel = (Channel) accepted;
                ClientConnections connections = counted;
                if (connections == null || connections.admit(channel)) {
                    channel.pipeline().addLast(new Entry(isTls), new FirstBytes());
                    ctx.fireChannelRead(accepted);
                } else {
                    channel.unsafe().closeForcibly();
                }
            }
        };
    }

    /** The connection has sent an HTTP/2 frame and is no longer pending. */
    public static void admit(ChannelPipeline pipeline) {
        Entry entry = pipeline.get(Entry.class);
        if (entry != null) {
            entry.leave(pipeline.channel());
            pipeline.remove(entry);
        }
    }

    /** An HTTP/1 connection is pending whenever a request head is incomplete. */
    public static void expectRequests(ChannelPipeline pipeline) {
        Entry entry = pipeline.get(Entry.class);
        if (entry != null && pipeline.get(DECODER) != null) {
            pipeline.addBefore(DECODER, null, entry.new Bytes());
            pipeline.addAfter(DECODER, null, entry.new Requests());
            if (pipeline.get(UPGRADE) != null) {
                // Without TLS, Vert.x reports a connection only after its first request head.
                entry.onHead(pipeline.channel());
            } else {
                entry.leave(pipeline.channel());
                entry.queue(pipeline.channel()); // a request head can hold far more than a handshake
            }
        }
    }

    /** The first handler of a connection. On its event loop. */
    private final class Entry extends ChannelInboundHandlerAdapter {
        private final boolean isTls;
        private boolean isAdmitted;
        private boolean isInRequest;
        private @Nullable ClientConnection connection;

        /** Received since the connection became pending. */
        private long headBytes;
        /** Null unless the connection is pending. */
        private @Nullable PendingClients queue;

        Entry(boolean isTls) {
            this.isTls = isTls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            connection = ClientConnection.of(ctx.channel());
            if (connection != null) {
                connection.onRegistered();
            }
            queue(ctx.channel());
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object bytes) {
            int size = queue != null && bytes instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
            ctx.fireChannelRead(bytes);
            if (queue != null && !holdHead(headBytes + size)) {
                var unused = ctx.close();
            }
        }

        private boolean holdHead(long bytes) {
            boolean isLong = Math.max(bytes, headBytes) > USUAL_HEAD_BYTES;
            headBytes = bytes;
            return !isLong || connection == null || connection.holdHead(bytes);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) throws Exception {
            leave(ctx.channel());
            super.channelInactive(ctx);
        }

        private void queue(Channel channel) {
            EventLoop loop = channel.eventLoop();
            PendingClients others = isTls && !isAdmitted
                    ? handshakesByLoop.computeIfAbsent(loop, any -> new PendingClients(loop, limits.ofHandshakes()))
                    : byLoop.computeIfAbsent(loop, any -> new PendingClients(loop, limits));
            others.add(channel);
            queue = others;
        }

        private void onHead(Channel channel) {
            isInRequest = true;
            leave(channel);
        }

        private void leave(Channel channel) {
            isAdmitted = true;
            holdHead(0);
            PendingClients left = queue;
            if (left != null) {
                left.remove(channel);
                queue = null;
            }
        }

        /** Bytes that arrive between requests begin the next request head. */
        private final class Bytes extends ChannelInboundHandlerAdapter {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                if (isAdmitted && !isInRequest) {
                    if (ctx.pipeline().get(DECODER) == null) {
                        ctx.pipeline().remove(this); // became a websocket, or HTTP/2
                    } else if (queue == null) {
                        queue(ctx.channel());
                    }
                }
                ctx.fireChannelRead(bytes);
            }
        }

        private final class Requests extends ChannelInboundHandlerAdapter {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object part) {
                if (part instanceof HttpRequest) {
                    onHead(ctx.channel());
                }
                if (part instanceof LastHttpContent) {
                    isInRequest = false;
                }
                ctx.fireChannelRead(part);
            }
        }
    }
}
