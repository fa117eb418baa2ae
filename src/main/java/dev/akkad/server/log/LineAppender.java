package dev.akkad.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.akkad.base.LogThrottle;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes each event as one line, and rate-limits repeated ones.
 *
 * <p>A line that cannot be written is lost, and the next is tried again: Logback's own appender would stop for good
 * when the disk is full once.
 */
final class LineAppender extends AppenderBase<ILoggingEvent> {
    /** In each period. The rest are counted, and the count is logged with the first event after the period. */
    static final int SIMILAR_LINES_MAX = 20;

    static final long PERIOD_MILLIS = 10_000;

    private static final byte[] END_OF_LINE = {'\n'};

    private final LogEncoder encoder;
    private final OutputStream out;
    private final LogThrottle throttle = new LogThrottle(SIMILAR_LINES_MAX, PERIOD_MILLIS);
    private final Map<Object, ILoggingEvent> lastSuppressed = new HashMap<>();
    /** Whether a part of the last line may be missing. */
    private boolean isCut;

    private @Nullable LineAppender fallback;

    LineAppender(LogEncoder encoder, OutputStream out) {
        this.encoder = encoder;
        this.out = out;
    }

    /** {@code other} gets the exit lines that cannot be written, and all fatal ones: a log file may be deleted. */
    void setFallback(LineAppender other) {
        fallback = other;
    }

    @Override
    protected void append(ILoggingEvent event) {
        throttle.endPeriods(
                event.getTimeStamp(),
                (kind, times) -> write(summary(Objects.requireNonNull(lastSuppressed.remove(kind)), times, event)));
        boolean isUnlimited = !event.getLevel().isGreaterOrEqual(Level.INFO) || LogMarkers.isFatal(event);
        if (isUnlimited || admits(event)) {
            boolean isLost = !write(event);
            if (fallback != null && (LogMarkers.isFatal(event) || isLost && ExitLog.wrote(event))) {
                fallback.write(event);
            }
        }
    }

    private boolean admits(ILoggingEvent event) {
        String kind = kind(event);
        if (throttle.admits(kind, event.getTimeStamp())) {
            return true;
        }
        lastSuppressed.put(kind, event);
        return false;
    }

    /** The key for rate limiting: logger, message template and exception class. */
    private static String kind(ILoggingEvent event) {
        IThrowableProxy failure = event.getThrowableProxy();
        return event.getLoggerName()
                + '\n'
                + event.getMessage()
                + '\n'
                + (failure == null ? "" : failure.getClassName());
    }

    private static ILoggingEvent summary(ILoggingEvent last, long times, ILoggingEvent now) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(last.getLoggerName());
        event.setLevel(last.getLevel());
        event.setInstant(now.getInstant());
        event.setMDCPropertyMap(Map.of());
        event.setMessage(String.format(Locale.ROOT, "repeated %,d times: %s", times, last.getFormattedMessage()));
        return event;
    }

    /** Returns whether the line was written. */
    synchronized boolean write(ILoggingEvent event) {
        byte[] line = encoder.encode(event);
        try {
            if (isCut) {
                out.write(END_OF_LINE);
            }
            isCut = true;
            out.write(line);
            isCut = false;
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void stop() {
        super.stop();
        try {
            out.close();
        } catch (IOException e) {
            // Nothing is buffered, so nothing is lost.
        }
    }
}
