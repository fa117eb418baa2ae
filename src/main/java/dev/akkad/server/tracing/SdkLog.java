package dev.akkad.server.tracing;

import dev.akkad.base.LogThrottle;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the SDK's warnings (failed exports, dropped spans) to the member's log, one a minute from each source. Without
 * it they go to standard error with stack traces.
 */
final class SdkLog extends Handler {
    private static final Logger LOG = LoggerFactory.getLogger(SdkLog.class);
    /** A logger that nobody references loses its settings. */
    private static final java.util.logging.Logger SDK = java.util.logging.Logger.getLogger("io.opentelemetry");

    private final LongSupplier clock;
    private final LogThrottle lines = LogThrottle.perMinute(1);

    SdkLog(LongSupplier clock) {
        this.clock = clock;
    }

    /** Replaces the handlers of the SDK's loggers. */
    static synchronized void install() {
        List.of(SDK.getHandlers()).forEach(SDK::removeHandler);
        SDK.setUseParentHandlers(false);
        SDK.setLevel(Level.WARNING);
        SDK.addHandler(new SdkLog(System::nanoTime));
    }

    @Override
    public void publish(LogRecord line) {
        if (lines.admits(String.valueOf(line.getLoggerName()), TimeUnit.NANOSECONDS.toMillis(clock.getAsLong()))) {
            LOG.warn("tracing: {}{}", line.getMessage(), line.getThrown() == null ? "" : " " + line.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
