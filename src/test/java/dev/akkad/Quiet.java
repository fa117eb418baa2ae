package dev.akkad;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Turns off the logging of tests that kill members all the time. {@link RestoredLogLevels} turns it on again. */
public final class Quiet implements BeforeAllCallback {
    private static final List<String> LOGGERS = List.of("dev.akkad.member", "akka");

    @Override
    public void beforeAll(ExtensionContext context) {
        silence();
    }

    /** For a program without tests. */
    public void silence() {
        LOGGERS.forEach(name -> ((Logger) LoggerFactory.getLogger(name)).setLevel(Level.OFF));
    }
}
