package dev.akkad.api.port;

import dev.akkad.api.call.EventLoop;
import dev.akkad.base.PendingConnections;
import dev.akkad.base.net.http.Connections;
import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;

/** The connections of one event loop that have not sent a request yet. On that loop only. */
final class PendingClients {
    /** How many times as long a connection may take during a crowd and shortly after, when its client is slow too. */
    static final int CROWD_PATIENCE = 3;

    private static final long SWEEP_MILLIS = 500;

    private final EventLoop loop;
    private final long patienceNanos;
    private final PendingConnections<Channel> waiting;
    private boolean isSweepDue;
    private long patientUntilNanos = System.nanoTime();

    PendingClients(EventLoop loop, ConnectionLimiter.Limits limits) {
        this.loop = loop;
        this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(limits.timeoutMillis());
        this.waiting = new PendingConnections<>(limits.pending());
    }

    void add(Channel channel) {
        waiting.add(channel, System.nanoTime()).ifPresent(Connections::close);
        sweepLater();
    }

    /** The connection has sent a request, or is closed. */
    void remove(Channel channel) {
        waiting.remove(channel);
    }

    private void sweepLater() {
        if (!isSweepDue) {
            isSweepDue = true;
            loop.after(SWEEP_MILLIS, this::sweep);
        }
    }

    private void sweep() {
        isSweepDue = false;
        long now = System.nanoTime();
        if (loop.isCrowded()) {
            patientUntilNanos = now + CROWD_PATIENCE * patienceNanos;
        }
        long patience = now - patientUntilNanos < 0 ? CROWD_PATIENCE * patienceNanos : patienceNanos;
        waiting.removeLate(patience, now).forEach(Connections::close);
        if (!waiting.isEmpty()) {
            sweepLater();
        }
    }
}
