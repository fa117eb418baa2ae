package dev.akkad.api.http;

import dev.akkad.api.call.ClientConnection;
import dev.akkad.heap.Budget;
import dev.akkad.heap.Holding;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what the plain HTTP requests of one connection hold until their client has read the responses. Over HTTP/2,
 * each stream draws from the pool. Over HTTP/1, only a few responses may wait. On the connection's loop.
 */
final class PageMemory extends Http2ConnectionAdapter {
    private static final AttributeKey<PageMemory> KEY = AttributeKey.valueOf(PageMemory.class, "own");

    /** A stream with Vert.x's request and response, without the headers. */
    private static final int STREAM_BYTES = 8 << 10;

    /** A client that sends so many requests without reading their responses or refusals is cut off. */
    private static final int UNREAD_RESPONSES_MAX = 32;

    private final ClientConnection connection;
    private final ChannelHandlerContext context;
    private final Map<Integer, Holding> streams = new HashMap<>();
    private @Nullable Http2ConnectionHandler codec;
    private int unreadResponses;

    private PageMemory(ClientConnection connection, ChannelHandlerContext context) {
        this.connection = connection;
        this.context = context;
    }

    /** Returns whether to serve the request. If not, it has been refused in a way that needs no memory. */
    static boolean admit(HttpServerRequest request, Budget budget) {
        PageMemory memory = of(request);
        return memory == null || memory.take(request, budget);
    }

    /** A page is never refused for its size, because probes and metrics are needed most when the budgets are full. */
    static void countPage(HttpServerRequest request, int bytes) {
        PageMemory memory = of(request);
        Holding stream = memory == null ? null : memory.streams.get(request.streamId());
        if (stream != null) {
            stream.add(Budget.RESPONSES, bytes);
        }
    }

    private static @Nullable PageMemory of(HttpServerRequest request) {
        ClientConnection connection = ClientConnection.of(request);
        if (connection == null || !(request.connection() instanceof ConnectionBase base)) {
            return null;
        }
        PageMemory known = base.channel().attr(KEY).get();
        if (known == null || known.context != base.channelHandlerContext()) { // an upgrade replaces the handler
            known = new PageMemory(connection, base.channelHandlerContext());
            base.channel().attr(KEY).set(known);
            if (known.context.handler() instanceof Http2ConnectionHandler handler) {
                known.codec = handler;
                handler.connection().addListener(known);
            }
        }
        return known;
    }

    private boolean take(HttpServerRequest request, Budget budget) {
        Http2ConnectionHandler handler = codec;
        Http2Stream stream = handler == null ? null : handler.connection().stream(request.streamId());
        boolean isAdmitted = handler == null || stream == null ? takeTurn() : take(request, budget, handler, stream);
        if (isAdmitted && budget == Budget.CALLS) { // a stream of the gateway is activity once its call is admitted
            connection.onCall();
        }
        return isAdmitted;
    }

    /** For a response that is in no budget. */
    private boolean takeTurn() {
        unreadResponses = context.channel().isWritable() ? 0 : unreadResponses + 1;
        if (unreadResponses > UNREAD_RESPONSES_MAX) {
            connection.closeAtOnce();
        }
        return unreadResponses <= UNREAD_RESPONSES_MAX;
    }

    private boolean take(HttpServerRequest request, Budget budget, Http2ConnectionHandler handler, Http2Stream stream) {
        long bytes = (long) STREAM_BYTES + GatewayChannel.lengthOf(request.headers());
        Holding holding = connection.hold(new Stream(request, handler, stream));
        // The only request of a connection may be a probe.
        if (!streams.isEmpty() && !holding.hasRoom(budget, bytes)) {
            holding.close();
            if (takeTurn()) {
                reset(handler, stream, Http2Error.REFUSED_STREAM);
            }
            return false;
        }
        holding.add(budget, bytes);
        streams.put(stream.id(), holding);
        return true;
    }

    private void reset(Http2ConnectionHandler handler, Http2Stream stream, Http2Error reason) {
        if (stream.state() != Http2Stream.State.CLOSED) {
            var unused = handler.resetStream(context, stream.id(), reason.code(), context.newPromise());
            context.channel().flush();
        }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        Holding holding = streams.remove(stream.id());
        if (holding != null) {
            holding.close();
        }
    }

    /** Until its response is complete, a gateway call tells for itself whether its client has stalled. */
    private final class Stream implements Holding.Owner {
        private final HttpServerRequest request;
        private final Http2ConnectionHandler handler;
        private final Http2Stream stream;

        Stream(HttpServerRequest request, Http2ConnectionHandler handler, Http2Stream stream) {
            this.request = request;
            this.handler = handler;
            this.stream = stream;
        }

        @Override
        public long progress() {
            return request.response().ended() ? 0 : NOT_WAITING;
        }

        @Override
        public void onStalled(int seconds) {
            if (seconds >= Holding.DOWNLOAD_PATIENCE_SECONDS) {
                reset(handler, stream, Http2Error.INTERNAL_ERROR);
            }
        }

        @Override
        public boolean isInterruptible() {
            return false;
        }

        @Override
        public void onReclaimed(Budget largest, Holding.Reason reason) {
            context.executor().execute(() -> reset(handler, stream, Http2Error.INTERNAL_ERROR));
        }
    }
}
