package dev.akkad.api.http2;

import dev.akkad.base.PendingConnections;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/** The connections of one event loop that have not sent a request yet. On that loop only. */
final class PendingClients {
    /** How many times as long a connection may take in a crowd. */
    static final int CROWD_PATIENCE = 3;

    private static final int CROWD = 2_500;
    private static final long SWEEP_MILLIS = 500;

    private final EventLoop loop;
    private final long patienceNanos;
    private final PendingConnections<Channel> waiting;
    private boolean isSweepDue;
    private long crowdedUntilNanos = System.nanoTime();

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
        long now = System.nanoTime();
        if (waiting.size() >= CROWD) {
            crowdedUntilNanos = now + CROWD_PATIENCE * patienceNanos;
        }
        long patience = now - crowdedUntilNanos < 0 ? CROWD_PATIENCE * patienceNanos : patienceNanos;
        waiting.removeLate(patience, now).forEach(PendingClients::close);
        if (!waiting.isEmpty()) {
            sweepLater();
        }
    }

    private static void close(Channel channel) {
        var unused = channel.close();
    }
}
