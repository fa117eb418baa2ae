package dev.akkad.bench;

import dev.akkad.base.net.HttpCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Viewers of a member's page, each reading its live stream as a browser does. */
final class PageViewers implements AutoCloseable {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    /** Virtual threads, because an interrupt closes the socket that one of them reads. */
    private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();

    PageViewers(URI page, int count) throws BenchException {
        try {
            for (int i = 0; i < count; i++) {
                HttpCall now = new HttpCall("GET", page.resolve("/api/now"), SILENCE_MAX);
                if (!now.succeeded()) {
                    throw new IOException("status " + now.status());
                }
                readers.execute(() -> drain(now));
            }
        } catch (IOException e) {
            close();
            throw new BenchException("cannot view the page at " + page + ": " + e, e);
        }
    }

    private static void drain(HttpCall now) {
        try (InputStream stream = now.stream()) {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // The round is over.
        }
    }

    @Override
    public void close() {
        readers.shutdownNow();
    }
}
