package dev.akkad.bench;

import dev.akkad.base.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Viewers of a member's page, each reading its live stream as a browser does. */
final class PageViewers implements AutoCloseable {
    private final List<InputStream> streams = new ArrayList<>();

    PageViewers(URI page, int count) throws BenchException, InterruptedException {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest now = HttpRequest.newBuilder(page.resolve("/api/now"))
                .timeout(Duration.ofSeconds(10))
                .build();
        try {
            for (int i = 0; i < count; i++) {
                HttpResponse<InputStream> response = http.send(now, HttpResponse.BodyHandlers.ofInputStream());
                streams.add(response.body());
                if (response.statusCode() != 200) {
                    throw new IOException("status " + response.statusCode());
                }
                DaemonThreads.start("akkad-bench-viewer", () -> drain(response.body()));
            }
        } catch (IOException e) {
            close();
            throw new BenchException("cannot view the page at " + page + ": " + e, e);
        }
    }

    private static void drain(InputStream stream) {
        try {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // The round is over.
        }
    }

    @Override
    public void close() {
        for (InputStream stream : streams) {
            try {
                stream.close();
            } catch (IOException e) {
                // It is gone either way.
            }
        }
    }
}
