package dev.akkad.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LineAppenderTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private int bytesLeft = Integer.MAX_VALUE;
    private Instant now = Instant.parse("2026-01-02T03:04:05Z");

    /** Has limited capacity, like a disk. */
    private final OutputStream disk = new OutputStream() {
        @Override
        public void write(int oneByte) throws IOException {
            if (bytesLeft == 0) {
                throw new IOException("No space left on device");
            }
            bytesLeft--;
            written.write(oneByte);
        }
    };

    private final LineAppender appender = new LineAppender(new LogEncoder(true), disk);

    @BeforeEach
    void start() {
        appender.setContext(new LoggerContext());
        appender.start();
    }

    private void log(Level level, String message, Object... arguments) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName("dev.akkad.Test");
        event.setLevel(level);
        event.setInstant(now);
        event.setMDCPropertyMap(Map.of());
        event.setMessage(message);
        event.setArgumentArray(arguments);
        appender.doAppend((ILoggingEvent) event);
    }

    private List<String> messages() {
        return written.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.chars().filter(c -> c == '\t').count() == 3)
                .map(line -> line.substring(line.lastIndexOf('\t') + 1))
                .toList();
    }

    @Test
    void aLogGoesOnWhenThereIsSpaceAgain() {
        log(Level.INFO, "before");
        bytesLeft = 10;
        log(Level.INFO, "half of it");
        log(Level.INFO, "nothing of it");
        bytesLeft = Integer.MAX_VALUE;
        log(Level.INFO, "after");

        assertThat(messages()).containsExactly("before", "after");
    }

    @Test
    void linesThatRepeatAreCounted() {
        for (int i = 0; i < 12_345 + LineAppender.SIMILAR_LINES_MAX; i++) {
            log(Level.ERROR, "actor {} failed", i);
        }
        log(Level.INFO, "something else");
        assertThat(messages()).hasSize(LineAppender.SIMILAR_LINES_MAX + 1).endsWith("something else");

        now = now.plusMillis(LineAppender.PERIOD_MILLIS);
        log(Level.ERROR, "actor {} failed", "x");

        assertThat(messages())
                .hasSize(LineAppender.SIMILAR_LINES_MAX + 3)
                .endsWith(
                        "something else",
                        "repeated 12,345 times: actor " + (12_344 + LineAppender.SIMILAR_LINES_MAX) + " failed",
                        "actor x failed");
    }

    @Test
    void debugLinesAreNeverSuppressed() {
        for (int i = 0; i < 100; i++) {
            log(Level.DEBUG, "seen");
        }

        assertThat(messages()).hasSize(100);
    }
}
