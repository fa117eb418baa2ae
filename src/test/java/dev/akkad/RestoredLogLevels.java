package dev.akkad;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Puts the loggers' levels back after each test class. Programs such as {@code akkad sim} set them for the whole JVM,
 * so a test that reads the log would otherwise depend on the classes that ran before it.
 */
public final class RestoredLogLevels implements BeforeAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(RestoredLogLevels.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        Map<Logger, Level> before = new HashMap<>();
        loggers().forEach(logger -> before.put(logger, logger.getLevel()));
        AutoCloseable restore = () -> loggers().forEach(logger -> logger.setLevel(before.get(logger)));
        // JUnit closes what the store holds when the class has ended.
        context.getStore(NAMESPACE).put(context.getUniqueId(), restore);
    }

    private static List<Logger> loggers() {
        return ((LoggerContext) LoggerFactory.getILoggerFactory()).getLoggerList();
    }
}
