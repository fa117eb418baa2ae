package dev.akkad.tools.parser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TickerTest {
    private static final String TERMINAL = "akkad.terminal";

    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    /** Used only for its scheduler, whose clock the test advances. */
    private final EmbeddedChannel clock = new EmbeddedChannel();

    @BeforeEach
    void captureStandardError() {
        clock.freezeTime();
        System.setErr(new PrintStream(screen, true, UTF_8));
    }

    @AfterEach
    void restore() {
        Ticker.stop();
        System.setErr(standardError);
        System.clearProperty(TERMINAL);
    }

    private void start(boolean isTerminal) {
        System.setProperty(TERMINAL, String.valueOf(isTerminal));
        Ticker.start("defrag", () -> new ScheduledThreadPoolExecutor(0) {
            @Override
            public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
                return clock.eventLoop().scheduleAtFixedRate(task, delay, period, unit);
            }
        });
    }

    private String screenAfter(long millis) {
        clock.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        clock.runScheduledPendingTasks();
        return screen.toString(UTF_8);
    }

    @Test
    void showsTheSecondsFromTwoOnAndErasesThemAtTheEnd() {
        start(true);
        assertThat(screenAfter(1999)).isEmpty();
        assertThat(screenAfter(1)).isEqualTo("defrag: 2 s\r");
        assertThat(screenAfter(1000)).endsWith("defrag: 3 s\r");

        Ticker.stop();

        assertThat(screenAfter(5000)).endsWith("defrag: 3 s\r\u001b[K");
    }

    @Test
    void shortWorkPrintsNothing() {
        start(true);
        screenAfter(1999);
        Ticker.stop();

        assertThat(screenAfter(5000)).isEmpty();
    }

    @Test
    void printsNothingWithoutATerminal() {
        start(false);

        assertThat(screenAfter(5000)).isEmpty();
    }
}
