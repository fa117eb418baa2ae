package dev.akkad.member.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What probes have shown of the way to one member, as etcd's prober tells it. */
final class ProbedLink {
    private static final Logger LOG = LoggerFactory.getLogger(ProbedLink.class);
    private static final int OPEN_MAX = 30;
    private static final int PROBES_PER_WARNING = 30;
    private static final long DRIFT_MILLIS_MAX = 1000;

    /** An answer counts for an eighth: one pause must not look like a slow link. */
    private static final int SMOOTHING = 8;

    private final long peer;
    private final Deque<Long> open = new ArrayDeque<>();
    private long probes;
    private boolean isSilent;
    private long roundTripNanos;
    private long driftMillis;

    ProbedLink(long peer) {
        this.peer = peer;
    }

    /** Whether nothing has come back since the last probe left. */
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
        open.add(nowNanos);
        if (open.size() > OPEN_MAX) {
            open.remove();
        }
    }

    /** @return whether it answers a probe that is open */
    boolean answered(PeerProbe.Echoed echo, long nowNanos, long wallMillis) {
        if (!open.remove(echo.sentNanos())) {
            return false;
        }
        long took = nowNanos - echo.sentNanos();
        long halfMillis = TimeUnit.NANOSECONDS.toMillis(took) / 2;
        isSilent = false;
        roundTripNanos += (took - roundTripNanos) / SMOOTHING;
        driftMillis = echo.wallMillis() == 0
                ? 0
                : Math.max(0, Math.abs(wallMillis - halfMillis - echo.wallMillis()) - halfMillis);
        return true;
    }
}
