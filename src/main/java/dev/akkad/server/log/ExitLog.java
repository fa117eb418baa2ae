package dev.akkad.server.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The lines that say why the process exits. They are written at every log level. */
public final class ExitLog {
    private ExitLog() {}

    /** For an exit with code 0. */
    public static Logger logger() {
        return LoggerFactory.getLogger(ExitLog.class);
    }

    /** For an exit with an error. */
    public static LoggingEventBuilder fatal() {
        return logger().atError().addMarker(LogMarkers.FATAL);
    }

    static boolean wrote(ILoggingEvent event) {
        return ExitLog.class.getName().equals(event.getLoggerName());
    }
}
