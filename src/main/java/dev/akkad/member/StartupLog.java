package dev.akkad.member;

import dev.akkad.member.client.Startup;
import dev.akkad.member.runtime.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a member that takes long to start does not answer its clients yet. */
final class StartupLog {
    private static final Logger LOG = LoggerFactory.getLogger(StartupLog.class);
    private static final long INTERVAL_MILLIS = 5000;

    private final Clock clock;
    private long loggedMillis;

    StartupLog(Clock clock) {
        this.clock = clock;
        this.loggedMillis = clock.monotonicMillis();
    }

    void observe(Startup startup) {
        long now = clock.monotonicMillis();
        if (!startup.isWhole() && now - loggedMillis >= INTERVAL_MILLIS) {
            loggedMillis = now;
            LOG.atInfo()
                    .addKeyValue("applied-index", startup.applied())
                    .addKeyValue("target-index", startup.target())
                    .log("not serving clients yet: " + startup.phase().text());
        }
    }
}
