package dev.akkad.api.call;

import dev.akkad.heap.Budget;
import dev.akkad.heap.Holder;
import dev.akkad.heap.Holding;
import dev.akkad.machine.request.EtcdError;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection as the heap's pool sees it. One that carries no call counts as stalled, so it is closed when
 * its memory is needed, and its client connects again with its next call. On its event loop.
 */
public final class ClientConnection implements Holding.Owner {
    private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf(ClientConnection.class, "own");

    /** A channel with its handlers and its codec, whose tables of headers grow with use. */
    private static final int PLAIN_BYTES = 12 << 10;

    private static final int TLS_BYTES = 16 << 10;

    final Holder holder;

    private final ClientConnections all;
    private final Channel channel;
    private final Remote remote;
    private final int bytes;
    private long calls;

    ClientConnection(ClientConnections all, Channel channel) {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        this.all = all;
        this.channel = channel;
        this.remote = Remote.of(
                channel.remoteAddress(), ssl == null ? null : ssl.engine().getSession());
        this.bytes = ssl == null ? PLAIN_BYTES : TLS_BYTES;
        this.holder = all.heap.connect(remote.name(), remote.address());
        channel.attr(KEY).set(this);
    }

    /** Null if its port does not count connections. */
    public static @Nullable ClientConnection of(Channel channel) {
        return channel.attr(KEY).get();
    }

    public static @Nullable ClientConnection of(HttpServerRequest request) {
        return request.connection() instanceof ConnectionBase base ? of(base.channel()) : null;
    }

    void admit() {
        if (!holder.hold(this).take(Budget.CONNECTIONS, bytes)) {
            logRefused(Budget.CONNECTIONS);
            holder.close(); // so that the calls which it has sent already are refused too
            channel.eventLoop().execute(() -> goAway(EtcdError.TOO_MANY_REQUESTS));
        }
    }

    public Holding hold(Holding.Owner owner) {
        return holder.hold(owner);
    }

    /** Call for each request that is admitted. */
    public void onCall() {
        calls++;
    }

    void logRefused(Budget budget) {
        all.log.onRefused(remote.address(), budget);
    }

    void logEnded(String what, Budget largest, Holding.Reason reason) {
        all.log.onEnded(remote.address(), what, largest, reason);
    }

    @Override
    public long progress() {
        return hasCalls() ? NOT_WAITING : calls;
    }

    @Override
    public boolean isInterruptible() {
        return !hasCalls();
    }

    private boolean hasCalls() {
        return holder.holdingCount() > 1;
    }

    @Override
    public void onReclaimed(Budget largest, Holding.Reason reason) {
        channel.eventLoop().execute(() -> {
            if (holder.holdingCount() == 0) {
                logEnded("connection", largest, reason);
                goAway(EtcdError.CALL_RECLAIMED);
            } else { // a call has begun since the decision
                holder.hold(this).add(Budget.CONNECTIONS, bytes);
            }
        });
    }

    /** Over HTTP/2, the client learns why, and that it may repeat the calls that have not been read. */
    private void goAway(EtcdError reason) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null && context.handler() instanceof Http2ConnectionHandler handler) {
            var unused = handler.encoder()
                    .frameWriter()
                    .writeGoAway(
                            context,
                            handler.connection().remote().lastStreamCreated(),
                            Http2Error.NO_ERROR.code(),
                            ByteBufUtil.writeAscii(context.alloc(), reason.text()),
                            context.newPromise());
        }
        channel.flush();
        closeAtOnce();
    }

    /** Bypasses the handlers, which would wait until the client has read what is queued. */
    public void closeAtOnce() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var unused = first == null ? channel.close() : first.close();
    }
}
