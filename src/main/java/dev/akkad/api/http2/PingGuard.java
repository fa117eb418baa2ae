package dev.akkad.api.http2;

/**
 * Detects excessive pings by gRPC's rule. A ping within the minimum interval is a strike (without an open stream the
 * interval is two hours), and the third strike closes the connection. Anything the server sends resets the strikes,
 * because clients ping to measure bandwidth while they receive.
 *
 * <p>One per connection, on its event loop.
 */
final class PingGuard {
    private static final int STRIKES_MAX = 2;
    private static final long IDLE_INTERVAL_NANOS = 2L * 60 * 60 * 1_000_000_000;

    private final long intervalMinNanos;
    private int openStreams;
    private int strikes;
    private boolean sentSinceLastPing;
    private boolean pinged;
    private long lastPingNanos;

    PingGuard(long intervalMinNanos) {
        this.intervalMinNanos = intervalMinNanos;
    }

    void onStreamOpened() {
        openStreams++;
    }

    void onStreamClosed() {
        openStreams--;
    }

    void onSent() {
        sentSinceLastPing = true;
    }

    /** @return whether the connection must be closed */
    boolean onPing(long nowNanos) {
        long interval = openStreams > 0 ? intervalMinNanos : IDLE_INTERVAL_NANOS;
        boolean isTooSoon = pinged && nowNanos - lastPingNanos < interval;
        pinged = true;
        lastPingNanos = nowNanos;
        if (sentSinceLastPing) {
            sentSinceLastPing = false;
            strikes = 0;
            return false;
        }
        if (isTooSoon) {
            strikes++;
        }
        return strikes > STRIKES_MAX;
    }
}
