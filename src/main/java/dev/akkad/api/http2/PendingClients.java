package dev.akkad.api.http2;

import dev.akkad.base.PendingConnections;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/** The connections of one event loop that have not sent a request yet. On that loop only. */
final class PendingClients {
    private static final long SWEEP_MILLIS = 500;

    private final EventLoop loop;
    private final long patienceNanos;
    private final PendingConnections<Channel> waiting;
    private boolean isSweepDue;

    PendingClients(EventLoop loop, ConnectionLimiter.Limits limits) {
        this.loop = loop;
        this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(limits.timeoutMillis());
        this.waiting = new PendingConnections<>(limits.pending());
    }

    void add(Channel channel) {
        waiting.add(channel, System.nanoTime()).ifPresent(PendingClients::close);
        sweepLater();
    }

    /** The connection has sent a request, or is closed. */
    void remove(Channel channel) {
        waiting.remove(channel);
    }

    private void sweepLater() {
        if (!isSweepDue) {
            isSweepDue = true;
            var unused = loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        isSweepDue = false;
        waiting.removeLate(patienceNanos, System.nanoTime()).forEach(PendingClients::close);
        if (!waiting.isEmpty()) {
            sweepLater();
        }
    }

    private static void close(Channel channel) {
        var unused = channel.close();
    }
}
