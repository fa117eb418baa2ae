package dev.akkad.sim.engine;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The engine's SLF4J writes to {@link ClusterLog}. Only the engine's class path names this service. */
public final class LogProvider implements SLF4JServiceProvider {
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new NOPMDCAdapter();

    @Override
    public ILoggerFactory getLoggerFactory() {
        return Lines::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}

    /** Ours from info, the libraries' from warnings unless the level is debug, as in a server. */
    private static final class Lines extends LegacyAbstractLogger implements LoggingEventAware {
        Lines(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return ClusterLog.isDebugging();
        }

        @Override
        public boolean isInfoEnabled() {
            return name.startsWith("dev.akkad.") || isDebugEnabled();
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return Lines.class.getName();
        }

        /** Puts the fields after the message; SLF4J would put them before it. */
        @Override
        public void log(LoggingEvent event) {
            StringBuilder text =
                    new StringBuilder(MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()));
            if (event.getKeyValuePairs() != null) {
                event.getKeyValuePairs()
                        .forEach(pair ->
                                text.append(' ').append(pair.key).append('=').append(pair.value));
            }
            write(event.getLevel(), text.toString(), event.getThrowable());
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String pattern, Object[] arguments, @Nullable Throwable failure) {
            write(level, MessageFormatter.basicArrayFormat(pattern, arguments), failure);
        }

        private static void write(Level level, String message, @Nullable Throwable failure) {
            StringWriter text = new StringWriter().append(message);
            if (failure != null) {
                failure.printStackTrace(new PrintWriter(text.append(": ")));
            }
            ClusterLog.write(level, text.toString().stripTrailing());
        }
    }
}
