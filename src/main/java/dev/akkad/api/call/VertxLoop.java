package dev.akkad.api.call;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** An event loop of Vert.x. */
public record VertxLoop(Context context) implements EventLoop {
    @Override
    public void execute(Runnable task) {
        context.runOnContext(nothing -> task.run());
    }

    /** Netty runs plain tasks for up to a second before it reads again, but a scheduled one waits for that read. */
    @Override
    public void afterReading(Runnable task) {
        var unused = ((ContextInternal) context).nettyEventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void offload(Runnable task) {
        var unused = context.executeBlocking(Executors.callable(task), false);
    }

    /** Vert.x's own method would create a context for the deadline of each call. An undeploy does not cancel these. */
    @Override
    public long after(long millis, Runnable task) {
        return ((ContextInternal) context).setTimer(millis, id -> task.run());
    }

    @Override
    public boolean cancel(long timer) {
        return context.owner().cancelTimer(timer);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }
}
