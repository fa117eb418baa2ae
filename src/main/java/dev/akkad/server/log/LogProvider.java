package dev.akkad.server.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import dev.akkad.server.config.LogSettings;
import java.io.IOException;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Binds SLF4J to Logback with our configuration. Logback's own provider spends 30 ms on looking for one.
 *
 * <p>It is not registered as a service: an application that has akkad on its class path keeps its logging.
 */
public final class LogProvider implements SLF4JServiceProvider {
    private final LoggerContext context = new LoggerContext();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new LogbackMDCAdapter();

    /** For akkad's main methods, before anything asks for a logger. */
    public static void install() {
        System.setProperty("slf4j.provider", LogProvider.class.getName());
        // SLF4J would announce the choice on standard error.
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    @Override
    public void initialize() {
        context.setMDCAdapter(mdc);
        try {
            Logging.apply(context, LogSettings.DEFAULT);
        } catch (IOException e) {
            throw new AssertionError("standard error needs no opening", e);
        }
        context.start();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }
}
