package dev.akkad.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.server.config.LogSettings;
import dev.akkad.server.flags.LogRotation;
import dev.akkad.server.flags.StartupException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** Configures Logback in code, because parsing an XML file would slow startup. */
public final class Logging {
    /** Libraries that are too talkative at info. */
    private static final List<String> QUIET = List.of("akka", "io.netty", "org.iq80");

    /** Warns on every attempt to reach an unreachable peer; the member already logs that once. */
    private static final String PER_CONNECTION = "akka.stream.Materializer";

    private static final List<String> STDERR = List.of("stderr", "/dev/stderr");
    private static final List<String> STDOUT = List.of("stdout", "/dev/stdout");

    private static final Path JOURNAL_SOCKET = Path.of("/run/systemd/journal/stdout");

    private Logging() {}

    /**
     * Replaces the current configuration.
     *
     * @throws StartupException if a log file cannot be opened
     */
    public static void apply(LogSettings settings) {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        if (factory instanceof LoggerContext context) {
            try {
                apply(context, settings);
            } catch (IOException e) {
                throw StartupException.refused("cannot open --log-outputs: " + FileText.of(e));
            }
        }
    }

    static void apply(LoggerContext context, LogSettings settings) throws IOException {
        List<LineAppender> appenders = new ArrayList<>();
        for (String output : settings.outputs()) {
            appenders.add(appender(context, output, settings));
        }
        if (settings.outputs().stream().noneMatch(STDERR::contains)) {
            appenders.get(0).setFallback(appender(context, "stderr", settings));
        }
        context.getLogger(ExitLog.class).setLevel(Level.INFO);
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        setLevel(context, level(settings.level()));
        appenders.forEach(root::addAppender);
    }

    /** Writes a fatal line that the caller has already printed to the log files and the system's journal. */
    public static void copyToFiles(String message, String error) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            Logger source = context.getLogger(ExitLog.class);
            LoggingEvent event = new LoggingEvent(Logger.FQCN, source, Level.ERROR, message, null, null);
            event.addMarker(LogMarkers.FATAL);
            event.addKeyValuePair(new KeyValuePair("error", error));
            context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)
                    .iteratorForAppenders()
                    .forEachRemaining(output -> {
                        if (output instanceof LineAppender lines
                                && !STDERR.contains(lines.getName())
                                && !STDOUT.contains(lines.getName())) {
                            lines.write(event);
                        }
                    });
        }
    }

    /** Changes the level and keeps the outputs. */
    public static void setLevel(String level) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            setLevel(context, level(level));
        }
    }

    private static void setLevel(LoggerContext context, Level level) {
        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(level);
        Level quiet = level.isGreaterOrEqual(Level.WARN) || level.equals(Level.DEBUG) ? level : Level.WARN;
        context.getLogger("software.amazon").setLevel(Level.ERROR); // a witness's SDK would log its session token
        QUIET.forEach(name -> context.getLogger(name).setLevel(quiet));
        context.getLogger(PER_CONNECTION).setLevel(quiet.equals(Level.WARN) ? Level.ERROR : quiet);
    }

    private static OutputStream open(String output, @Nullable LogRotation rotation) throws IOException {
        return switch (output) {
            // Straight to the descriptor: one write per line, without the locks and the charset of System.err.
            case "stderr" -> new Unclosed(FileDescriptor.err);
            case "stdout" -> new Unclosed(FileDescriptor.out);
            case LogSettings.JOURNAL -> JournalStream.connect(JOURNAL_SOCKET);
            default -> LogFile.open(TypedPaths.of(output), rotation, Clock.systemUTC());
        };
    }

    private static LineAppender appender(LoggerContext context, String output, LogSettings settings)
            throws IOException {
        LogEncoder encoder = new LogEncoder(settings.console());
        encoder.setContext(context);
        encoder.start();
        LineAppender appender = new LineAppender(encoder, open(output, settings.rotation()));
        appender.setName(output);
        appender.setContext(context);
        appender.start();
        return appender;
    }

    private static Level level(String text) {
        return switch (text) {
            case "debug" -> Level.DEBUG;
            case "info" -> Level.INFO;
            case "warn" -> Level.WARN;
            // SLF4J has no level above error.
            default -> Level.ERROR;
        };
    }

    /** A standard stream outlives the appender that writes to it. */
    private static final class Unclosed extends FileOutputStream {
        Unclosed(FileDescriptor descriptor) {
            super(descriptor);
        }

        @Override
        public void close() {
            // Nothing is buffered, and the descriptor belongs to the process.
        }
    }
}
