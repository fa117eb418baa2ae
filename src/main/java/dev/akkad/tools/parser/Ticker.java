package dev.akkad.tools.parser;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows the elapsed seconds on a terminal for work whose progress is unknown. Static: there is one terminal. */
public final class Ticker {
    private static final int SILENT_SECONDS = 2;

    private static @Nullable ScheduledExecutorService timer;
    private static int seconds;

    private Ticker() {}

    public static void start(String title) {
        start(title, Executors::newSingleThreadScheduledExecutor);
    }

    static synchronized void start(String title, Supplier<ScheduledExecutorService> newTimer) {
        if (timer == null && Boolean.getBoolean("akkad.terminal")) {
            seconds = 0;
            timer = newTimer.get();
            var unused = timer.scheduleAtFixedRate(() -> tick(title), 1, 1, TimeUnit.SECONDS);
        }
    }

    private static synchronized void tick(String title) {
        if (timer != null && ++seconds >= SILENT_SECONDS) {
            System.err.print(title + ": " + seconds + " s\r");
            System.err.flush();
        }
    }

    /** Must be called before anything else is printed. */
    public static synchronized void stop() {
        if (timer != null) {
            timer.shutdownNow();
            timer = null;
            System.err.print(seconds >= SILENT_SECONDS ? "\u001b[K" : "");
            System.err.flush();
        }
    }
}
