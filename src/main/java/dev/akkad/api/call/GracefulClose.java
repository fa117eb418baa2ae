package dev.akkad.api.call;

import dev.akkad.base.net.http.Shutdown;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Shuts a connection down as grpc-go does: a first GOAWAY that excludes no stream, a ping, and after its ack a final
 * GOAWAY with the last stream id. Calls up to that id are served; the client knows that later ones were never started.
 * The codec closes the connection after the last response.
 *
 * <p>Sits before the codec in the pipeline, and holds the {@link Shutdown} back from it until the final GOAWAY.
 */
public final class GracefulClose extends ChannelInboundHandlerAdapter {
    private static final long PING = 0x616b_6b61_6420_6279L;
    /** The share of the shutdown time after which the final GOAWAY is sent even without a ping ack. */
    private static final double PONG_SHARE = 0.25;

    /** The operations that this class needs from the connection. */
    public interface Line {
        /** Sends GOAWAY; no stream beyond {@code lastStream} is started afterwards. */
        void goAway(int lastStream);

        void ping(long data);

        int lastStream();
    }

    private final Loop loop;
    private final Line line;
    private boolean hasBegun;
    private boolean isFinalSent;
    private @Nullable Runnable then;

    public GracefulClose(Loop loop, Line line) {
        this.loop = loop;
        this.line = line;
    }

    private void begin(long millisMax) {
        if (!hasBegun) {
            hasBegun = true;
            line.goAway(Integer.MAX_VALUE);
            line.ping(PING);
            loop.after(Math.max(1, Math.round(PONG_SHARE * millisMax)), () -> sendFinalGoAway());
        }
    }

    public void onPong(long data) {
        if (data == PING) {
            sendFinalGoAway();
        }
    }

    private void sendFinalGoAway() {
        if (isFinalSent) {
            return;
        }
        isFinalSent = true;
        line.goAway(line.lastStream());
        loop.drain().onFinalGoAway(this);
        Runnable close = then;
        if (close != null) {
            then = null;
            close.run();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event instanceof Shutdown shutdown && !isFinalSent) {
            then = () -> ctx.fireUserEventTriggered(event);
            begin(shutdown.millisMax());
        } else {
            super.userEventTriggered(ctx, event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        isFinalSent = true;
        then = null;
        loop.drain().onFinalGoAway(this);
        super.channelInactive(ctx);
    }
}
