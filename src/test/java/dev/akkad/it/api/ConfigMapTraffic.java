package dev.akkad.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Eventually;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Writers that create config maps at a real API server, and a watch of them. */
final class ConfigMapTraffic implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PATH = "/api/v1/namespaces/default/configmaps";
    private static final String OURS = PATH + "?labelSelector=traffic";
    private static final String CONFIG_MAP = """
            {"metadata":{"name":"%1$s","labels":{"traffic":""}},"data":{"value":"of %1$s"}}""";
    private static final String LAST = "last";
    static final int WRITERS = 4;

    private final ApiClient api;
    private final Duration limit;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Written> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger watchCalls = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();
    private final List<Future<?>> writers = new ArrayList<>();
    private final Future<List<Written>> watch;
    private volatile boolean writing = true;

    record Written(String name, long revision, String value) {
        static Written of(JsonNode object) {
            return new Written(
                    object.requiredAt("/metadata/name").asText(),
                    revisionOf(object),
                    object.requiredAt("/data/value").asText());
        }
    }

    ConfigMapTraffic(ApiClient api, Duration limit) throws IOException {
        this.api = api;
        this.limit = limit;
        long start = revisionOf(JSON.readTree(api.get(OURS)));
        watch = threads.submit(() -> watchAfter(start));
        for (int i = 0; i < WRITERS; i++) {
            writers.add(threads.submit(() -> {
                keepWriting();
                return null;
            }));
        }
    }

    private void keepWriting() throws IOException {
        while (writing) {
            long began = System.nanoTime();
            try {
                write("map-" + names.incrementAndGet());
            } catch (ApiClient.Refusal e) {
                // Not acknowledged: the store may have it or not.
                failures.add(e.getMessage());
            }
            longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
        }
    }

    private void write(String name) throws IOException {
        acknowledged.add(Written.of(JSON.readTree(api.create(PATH, CONFIG_MAP.formatted(name)))));
    }

    /** A member without a leader may end a watch. It resumes after its last event, and never lists. */
    private List<Written> watchAfter(long start) throws IOException {
        List<Written> seen = new ArrayList<>();
        long revision = start;
        while (true) {
            watchCalls.incrementAndGet();
            try (BufferedReader events = new BufferedReader(
                    new InputStreamReader(api.stream(OURS + "&watch=true&resourceVersion=" + revision), UTF_8))) {
                for (String line = events.readLine();
                        line != null && !line.contains("etcdserver: no leader");
                        line = events.readLine()) {
                    JsonNode event = JSON.readTree(line);
                    assertThat(event.path("type").asText()).as(line).isEqualTo("ADDED");
                    Written written = Written.of(event.path("object"));
                    seen.add(written);
                    revision = written.revision();
                    if (written.name().equals(LAST)) {
                        return seen;
                    }
                }
            }
        }
    }

    private static long revisionOf(JsonNode object) {
        return object.requiredAt("/metadata/resourceVersion").asLong();
    }

    void awaitMoreWrites(int count) {
        int wanted = acknowledged.size() + count;
        Eventually.holds(count + " more writes are acknowledged", limit, () -> acknowledged.size() >= wanted);
    }

    void stopWriting() throws InterruptedException, ExecutionException, TimeoutException {
        writing = false;
        for (Future<?> writer : writers) {
            writer.get(limit.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Ends the watch, and returns its events as they came. */
    List<Written> watchedUpToANewWrite()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        write(LAST);
        return watch.get(limit.toSeconds(), TimeUnit.SECONDS);
    }

    List<Written> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** The errors of writes since the last call. */
    List<String> takeFailures() {
        return Stream.generate(failures::poll).takeWhile(Objects::nonNull).toList();
    }

    /** Since the last call. */
    Duration takeLongestWrite() {
        return Duration.ofNanos(longestNanos.getAndSet(0));
    }

    /** 1 if the watch never had to resume. */
    int watchCalls() {
        return watchCalls.get();
    }

    /** By revision. */
    List<Written> stored() throws IOException {
        return JSON.readTree(api.get(OURS))
                .path("items")
                .valueStream()
                .map(Written::of)
                .sorted(Comparator.comparingLong(Written::revision))
                .toList();
    }

    /** A watch that is still open ends with the API server. */
    @Override
    public void close() {
        writing = false;
        threads.shutdown();
    }
}
