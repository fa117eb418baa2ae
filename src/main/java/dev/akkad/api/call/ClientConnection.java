package dev.akkad.api.call;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.Holder;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.Connections;
import dev.akkad.machine.request.EtcdError;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection as the heap's pool sees it. One that carries no call counts as stalled, so it is closed when
 * its memory is needed, and its client connects again with its next call. On its event loop.
 */
public final class ClientConnection implements Reservation.Owner {
    private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf(ClientConnection.class, "own");

    /** A channel with its handlers and its codec, whose tables of headers grow with use. */
    private static final int PLAIN_BYTES = 12 << 10;

    /** With BoringSSL, whose own buffers are outside the heap, and a client certificate. */
    private static final int TLS_BYTES = 16 << 10;

    /** A call whose response waits for the socket behind so many bytes stays open, and counts that itself. */
    public static final int ENDED_CALLS_BYTES_MAX = 256 << 10;

    private final ClientConnections all;
    private final Channel channel;
    private volatile Holder holder;
    private Remote remote;
    private Reservation own;
    private long bytes = PLAIN_BYTES;
    private long unsentBytes;
    private long calls;
    private long callsBefore;

    /** Whether it has had a call in this second or the last, so that it is in use even between two calls. */
    private volatile boolean wasCalled;

    private volatile boolean isRegistered;

    ClientConnection(ClientConnections all, Channel channel) {
        this.all = all;
        this.channel = channel;
        this.remote = Remote.of(channel.remoteAddress(), null);
        this.holder = all.heap.connect(remote.name(), remote.address());
        this.own = holder.hold(this);
    }

    /** Null if its port does not count connections. */
    public static @Nullable ClientConnection of(Channel channel) {
        return channel.attr(KEY).get();
    }

    /** With the name in its certificate, once its handshake is over. */
    Remote remote() {
        return remote;
    }

    boolean admit() {
        if (!own.take(Budget.CONNECTIONS, bytes)) {
            logRefused(Budget.CONNECTIONS);
            holder.close();
            return false;
        }
        channel.attr(KEY).set(this);
        return true;
    }

    /** Call first on its event loop. */
    public void onRegistered() {
        isRegistered = true;
        all.onRegistered(this, channel);
    }

    /** Call before its first request. From then on it belongs to the client that its certificate names. */
    public void onHandshake() {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        if (ssl == null || bytes == TLS_BYTES || !channel.isOpen()) {
            return;
        }
        Holder unnamed = holder;
        remote = Remote.of(channel.remoteAddress(), ssl.engine().getSession());
        bytes = TLS_BYTES;
        holder = all.heap.connect(remote.name(), remote.address());
        holdAgain();
        unnamed.close();
    }

    private void holdAgain() {
        own = holder.hold(this);
        own.add(Budget.CONNECTIONS, bytes);
    }

    /** Counts a request head that is arriving and is unusually long, or none. Returns false if there is no room. */
    public boolean holdHead(long headBytes) {
        long more = headBytes - own.bytes(Budget.ARRIVING);
        boolean hasRoom = more <= 0 || own.hasRoom(Budget.ARRIVING, more);
        own.add(Budget.ARRIVING, more);
        return hasRoom;
    }

    /** Counts what waits for the socket although its calls have ended. Returns false if there is no room for more. */
    public boolean countUnsent() {
        long unsent = channel.isWritable()
                ? channel.config().getWriteBufferHighWaterMark() - channel.bytesBeforeUnwritable()
                : channel.config().getWriteBufferLowWaterMark() + channel.bytesBeforeWritable();
        long counted = Math.max(0, Math.min(unsent, ENDED_CALLS_BYTES_MAX));
        if (counted != unsentBytes) {
            unsentBytes = counted;
            own.set(Budget.RESPONSES, counted);
        }
        return counted == 0 || own.hasRoom(Budget.RESPONSES, 0);
    }

    void onSecond() {
        if (unsentBytes > 0) {
            var unused = countUnsent();
        }
        wasCalled = calls != callsBefore || hasCalls();
        callsBefore = calls;
        holder.onSecond();
    }

    void onClosed() {
        holder.close();
    }

    public Reservation hold(Reservation.Owner owner) {
        return holder.hold(owner);
    }

    /** Call for each request that is admitted. */
    public void onCall() {
        calls++;
        if (!wasCalled) {
            wasCalled = true;
        }
    }

    void logRefused(Budget budget) {
        all.log.onRefused(remote.address(), budget);
    }

    void logEnded(String what, Budget largest, Reservation.Reason reason) {
        all.log.onEnded(remote.address(), what, largest, reason);
    }

    @Override
    public long progress() {
        return hasCalls() ? NOT_WAITING : calls;
    }

    @Override
    public boolean isInterruptible() {
        return isRegistered && !wasCalled && !hasCalls();
    }

    private boolean hasCalls() {
        return holder.reservationCount() > 1;
    }

    @Override
    public void onReclaimed(Budget largest, Reservation.Reason reason) {
        channel.eventLoop().execute(() -> {
            if (holder.reservationCount() == 0) {
                logEnded("connection", largest, reason);
                goAway();
            } else if (own.isClosed()) { // a call has begun since the decision
                holdAgain();
            }
        });
    }

    /** Over HTTP/2, the client learns why, and that it may repeat the calls that have not been read. */
    private void goAway() {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null && context.handler() instanceof Http2ConnectionHandler handler) {
            var unused = handler.encoder()
                    .frameWriter()
                    .writeGoAway(
                            context,
                            handler.connection().remote().lastStreamCreated(),
                            Http2Error.NO_ERROR.code(),
                            ByteBufUtil.writeAscii(context.alloc(), EtcdError.CALL_RECLAIMED.text()),
                            context.newPromise());
        }
        channel.flush();
        Connections.closeAtOnce(channel);
    }
}
