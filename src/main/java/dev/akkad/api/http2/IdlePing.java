package dev.akkad.api.http2;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.Loop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Detects dead clients: pings one that has been silent for an interval, and closes the connection if nothing arrives
 * within the time-out.
 *
 * <p>One per connection, on its event loop.
 */
final class IdlePing {
    /** gRPC's minimum; more frequent pings would burden the client. */
    private static final Duration INTERVAL_MIN = Duration.ofSeconds(1);

    private static final long NO_TIMER = -1;

    /** The operations that this class needs from the connection. */
    interface Line {
        void ping();

        void close();
    }

    private final Loop loop;
    private final long intervalNanos;
    private final long timeoutNanos;
    private final Line line;
    private long timer = NO_TIMER;
    private long heardNanos;
    private long pingedNanos;
    private boolean isWaiting;

    IdlePing(Loop loop, Line line) {
        ApiSettings.Limits limits = loop.settings().limits();
        this.loop = loop;
        this.line = line;
        this.intervalNanos = Math.max(limits.idlePing().toNanos(), INTERVAL_MIN.toNanos());
        this.timeoutNanos = limits.pingTimeout().toNanos();
    }

    /** Starts the timer, unless the interval or the time-out is 0. */
    void start() {
        ApiSettings.Limits limits = loop.settings().limits();
        if (!limits.idlePing().isZero() && !limits.pingTimeout().isZero()) {
            onHeard();
            schedule(intervalNanos);
        }
    }

    void stop() {
        if (timer != NO_TIMER) {
            loop.cancel(timer);
            timer = NO_TIMER;
        }
    }

    /** Something came from the client. */
    void onHeard() {
        heardNanos = loop.clock().nanos();
    }

    private void schedule(long afterNanos) {
        timer = loop.after(Math.max(1, TimeUnit.NANOSECONDS.toMillis(afterNanos)), this::onTimer);
    }

    private void onTimer() {
        timer = NO_TIMER;
        long now = loop.clock().nanos();
        if (isWaiting && heardNanos - pingedNanos <= 0) {
            line.close();
            return;
        }
        isWaiting = false;
        long idle = now - heardNanos;
        if (idle < intervalNanos - TimeUnit.MILLISECONDS.toNanos(1)) {
            schedule(intervalNanos - idle);
            return;
        }
        isWaiting = true;
        pingedNanos = now;
        line.ping();
        schedule(timeoutNanos);
    }
}
