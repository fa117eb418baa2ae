package dev.akkad.server.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import java.io.OutputStream;

/** The server's log format and rate limit, for members that run in a test's JVM. */
public final class LogLines {
    private LogLines() {}

    /** Stopping the appender closes the stream. */
    public static Appender<ILoggingEvent> appender(OutputStream out) {
        LineAppender appender = new LineAppender(new LogEncoder(false), out);
        appender.start();
        return appender;
    }
}
