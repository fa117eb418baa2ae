package dev.akkad.server.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Separate from {@link Logging}, because creating a marker initializes SLF4J, which calls that class. */
public final class LogMarkers {
    /** Marks the last line of a process that is about to exit with an error. */
    public static final Marker FATAL = MarkerFactory.getMarker("FATAL");

    private LogMarkers() {}

    static boolean isFatal(ILoggingEvent event) {
        List<Marker> markers = event.getMarkerList();
        return markers != null && markers.contains(FATAL);
    }
}
