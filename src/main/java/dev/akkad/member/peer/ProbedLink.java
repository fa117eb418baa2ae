package dev.akkad.member.peer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Round-trip time and clock drift of one peer, with the warnings of etcd's prober. */
final class ProbedLink {
    private static final Logger LOG = LoggerFactory.getLogger(ProbedLink.class);
    private static final int OUTSTANDING_MAX = 30;
    private static final int PROBES_PER_WARNING = 30;
    private static final long DRIFT_MILLIS_MAX = 1000;

    /** Each sample has a weight of 1/8, so that one pause does not look like a slow link. */
    private static final int SMOOTHING = 8;

    private final long peer;
    private final Deque<Long> outstanding = new ArrayDeque<>();
    private long probes;
    private boolean isSilent;
    private long roundTripNanos;
    private long driftMillis;

    ProbedLink(long peer) {
        this.peer = peer;
    }

    /** Whether no echo has arrived since the last probe was sent. */
    boolean isSilent() {
        return isSilent;
    }

    long roundTripNanos() {
        return roundTripNanos;
    }

    void sent(long nowNanos) {
        if (++probes % PROBES_PER_WARNING == 0 && (isSilent || driftMillis > DRIFT_MILLIS_MAX)) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(peer))
                    .addKeyValue("rtt", Duration.ofNanos(roundTripNanos))
                    .addKeyValue("clock-drift", Duration.ofMillis(driftMillis))
                    .log(isSilent ? "prober detected unhealthy status" : "prober found high clock drift");
        }
        isSilent = true;
        outstanding.add(nowNanos);
        if (outstanding.size() > OUTSTANDING_MAX) {
            outstanding.remove();
        }
    }

    /** @return whether the echo belongs to an outstanding probe */
    boolean answered(PeerProbe.Echoed echo, long wallMillis) {
        if (!outstanding.remove(echo.sentNanos())) {
            return false;
        }
        long took = echo.arrivedNanos() - echo.sentNanos();
        long halfMillis = TimeUnit.NANOSECONDS.toMillis(took) / 2;
        isSilent = false;
        roundTripNanos += (took - roundTripNanos) / SMOOTHING;
        driftMillis = echo.wallMillis() == 0
                ? 0
                : Math.max(0, Math.abs(wallMillis - halfMillis - echo.wallMillis()) - halfMillis);
        return true;
    }
}
