package dev.akkad.tools.kubernetes;

import dev.akkad.tools.session.Io;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The log of a loop, which would otherwise repeat itself every second. */
final class PodLog {
    private final Io io;
    private String last = "";

    PodLog(Io io) {
        this.io = io;
    }

    synchronized void say(String line) {
        if (!line.equals(last)) {
            last = line;
            io.err().println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line);
        }
    }
}
