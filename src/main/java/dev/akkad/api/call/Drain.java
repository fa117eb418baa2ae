package dev.akkad.api.call;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.impl.ShutdownEvent;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * What one event loop waits for before the port closes: unary calls in flight, and connections that have not had their
 * final GOAWAY. Watches and other streams never end by themselves, so they are not awaited.
 *
 * <p>On the loop only.
 */
public final class Drain {
    private final Set<GracefulClose> awaitingGoAway = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Promise<Void> drained = Promise.promise();
    private int calls;
    private boolean hasBegun;
    private long millisMax;

    void onCallStarted() {
        calls++;
    }

    void onCallEnded() {
        calls--;
        completeIfIdle();
    }

    /** Makes the drain wait until the returned task runs, which may run more than once. */
    public Runnable hold() {
        onCallStarted();
        boolean[] isHeld = {true};
        return () -> {
            if (isHeld[0]) {
                isHeld[0] = false;
                onCallEnded();
            }
        };
    }

    /** For an HTTP/1 connection, which may begin a request until it learns of the shutdown. */
    public ChannelHandler untilShutdown() {
        Runnable release = hold();
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                ctx.fireUserEventTriggered(event);
                if (event instanceof ShutdownEvent) {
                    release.run();
                }
            }

            @Override
            public void handlerRemoved(ChannelHandlerContext ctx) {
                release.run();
            }
        };
    }

    public void onConnected(GracefulClose connection) {
        awaitingGoAway.add(connection);
        if (hasBegun) {
            connection.begin(millisMax); // it was accepted just before the port stopped listening
        }
    }

    /** The connection has had its final GOAWAY, or is closed. */
    void onFinalGoAway(GracefulClose connection) {
        if (awaitingGoAway.remove(connection)) {
            completeIfIdle();
        }
    }

    /** Completes when nothing is left to wait for; {@code millisMax} is how long the port will wait. */
    public Future<Void> begin(long millisMax) {
        this.millisMax = millisMax;
        hasBegun = true;
        completeIfIdle();
        return drained.future();
    }

    private void completeIfIdle() {
        if (hasBegun && calls == 0 && awaitingGoAway.isEmpty()) {
            drained.tryComplete();
        }
    }
}
