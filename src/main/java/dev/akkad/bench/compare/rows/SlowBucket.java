package dev.akkad.bench.compare.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.net.http.SimpleServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** As much of S3 as a witness needs, in memory and on loopback. Every answer is late, as from a distant region. */
final class SlowBucket implements AutoCloseable {
    private record Answer(int status, String body) {}

    private final Map<String, String> objects = new ConcurrentSkipListMap<>();
    private final SimpleServer server;

    SlowBucket(Duration delay) throws IOException {
        server = new SimpleServer("bucket", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), request -> {
            Answer answer = answer(request);
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        var unused = request.respond(answer.status(), "application/xml", answer.body());
                    });
        });
    }

    /** Writes the file of keys, and returns the text of a witness file. */
    String settings(Path keys) throws IOException {
        Files.writeString(keys, "[default]\naws_access_key_id=bench-id\naws_secret_access_key=bench-secret\n");
        // Unlike its address, this name never goes through a proxy.
        return """
            target: s3://bucket
            s3-endpoint: http://localhost:%s
            s3-region: us-east-1
            s3-credentials: %s
            """.formatted(server.address().getPort(), keys.getFileName());
    }

    private Answer answer(SimpleServer.Request request) {
        String key = request.head().path().replaceFirst("^/bucket/?", "");
        if (request.head().is("PUT")) {
            boolean isNew = objects.putIfAbsent(key, new String(request.body(), UTF_8)) == null;
            return new Answer(isNew ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_PRECON_FAILED, "");
        }
        String content = key.isEmpty() ? listing() : objects.get(key);
        return content == null
                ? new Answer(HttpURLConnection.HTTP_NOT_FOUND, "<Error><Code>NoSuchKey</Code></Error>")
                : new Answer(HttpURLConnection.HTTP_OK, content);
    }

    private String listing() {
        return objects.keySet().stream()
                .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
    }

    @Override
    public void close() {
        server.close();
    }
}
