package dev.akkad.server.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class SdkLogTest {
    @RegisterExtension
    final LoggedLines logged = new LoggedLines(SdkLog.class);

    @Test
    void eachSourceIsLoggedOnceAMinute() {
        AtomicLong seconds = new AtomicLong();
        SdkLog log = new SdkLog(() -> TimeUnit.SECONDS.toNanos(seconds.get()));

        for (; seconds.get() < 120; seconds.incrementAndGet()) {
            for (String source : List.of("exporter", "queue")) {
                LogRecord line = new LogRecord(Level.WARNING, source + " " + seconds);
                line.setLoggerName(source);
                log.publish(line);
            }
        }

        assertThat(logged.all())
                .containsExactly(
                        "tracing: exporter 0", "tracing: queue 0", "tracing: exporter 60", "tracing: queue 60");
    }
}
