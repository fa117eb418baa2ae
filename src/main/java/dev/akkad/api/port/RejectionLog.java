package dev.akkad.api.port;

import dev.akkad.base.LogThrottle;
import dev.akkad.base.tls.HandshakeFailures;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs failed TLS handshakes with their reason, rate-limited: each line counts those suppressed before it. */
final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final int LINES_PER_SECOND = 10;

    private final LogThrottle lines = LogThrottle.perSecond(LINES_PER_SECOND);
    private final AtomicLong suppressed = new AtomicLong();

    /** @param remote the client's {@code host:port} */
    void onFailure(String remote, Throwable failure) {
        if (HandshakeFailures.isAborted(failure)) {
            LOG.debug("connection from {} closed during the handshake", remote);
        } else if (lines.admits(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            LOG.atWarn()
                    .addKeyValue("remote-addr", remote)
                    .addKeyValue("error", HandshakeFailures.reason(failure))
                    .addKeyValue("rejected-before", suppressed.getAndSet(0))
                    .log("rejected connection on client endpoint");
        } else {
            suppressed.incrementAndGet();
        }
    }
}
