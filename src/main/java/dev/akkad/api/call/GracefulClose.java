package dev.akkad.api.call;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.net.impl.ShutdownEvent;
import org.jspecify.annotations.Nullable;

/**
 * Sends a client elsewhere when the port closes, as grpc-go does: a first GOAWAY that rules out no call, a ping, and
 * with its answer a second GOAWAY that names the last call. Whatever the client had sent by then is served; what comes
 * later was never begun, and the client knows it. Then the codec closes the connection behind the last answer.
 *
 * <p>Stands before the codec, which closes at once when Vert.x asks it to.
 */
public final class GracefulClose extends ChannelInboundHandlerAdapter {
    private static final long PING = 0x616b_6b61_6420_6279L;
    /** Of the time there is to close: a client that answers no ping, or is far away, is told all the same. */
    private static final double PONG_SHARE = 0.25;

    /** The connection, as this class needs it. */
    public interface Line {
        /** From now on no call beyond {@code lastStream} is begun. */
        void goAway(int lastStream);

        void ping(long data);

        int lastStream();
    }

    private final Loop loop;
    private final Line line;
    private boolean hasBegun;
    private boolean isTold;
    private @Nullable Runnable then;

    public GracefulClose(Loop loop, Line line) {
        this.loop = loop;
        this.line = line;
    }

    void begin(long millisMax) {
        if (!hasBegun) {
            hasBegun = true;
            line.goAway(Integer.MAX_VALUE);
            line.ping(PING);
            loop.vertx().setTimer(Math.max(1, Math.round(PONG_SHARE * millisMax)), id -> tell());
        }
    }

    public void onPong(long data) {
        if (data == PING) {
            tell();
        }
    }

    private void tell() {
        if (isTold) {
            return;
        }
        isTold = true;
        line.goAway(line.lastStream());
        loop.drain().onTold(this);
        Runnable close = then;
        if (close != null) {
            then = null;
            close.run();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event instanceof ShutdownEvent shutdown && shutdown.timeout() > 0 && !isTold) {
            then = () -> ctx.fireUserEventTriggered(event);
            begin(shutdown.timeUnit().toMillis(shutdown.timeout()));
        } else {
            super.userEventTriggered(ctx, event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        isTold = true;
        then = null;
        loop.drain().onTold(this);
        super.channelInactive(ctx);
    }
}
