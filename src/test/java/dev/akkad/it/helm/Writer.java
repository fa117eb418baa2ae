package dev.akkad.it.helm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Eventually;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Puts new keys through the endpoints of the client Service, and remembers which were acknowledged. */
final class Writer {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Kube kube;
    private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();
    private volatile long revision;

    Writer(Kube kube) {
        this.kube = kube;
    }

    void run() {
        for (int i = 0; ; i += 10) {
            List<String> endpoints = endpoints();
            for (int j = i; j < i + 10; j++) {
                if (!endpoints.isEmpty()) {
                    put(endpoints.get(j % endpoints.size()), encoded("written/" + j));
                }
                Eventually.pass(PAUSE);
            }
        }
    }

    private void put(String endpoint, String key) {
        post(endpoint, "put", "{\"key\":\"" + key + "\"}").ifPresent(answer -> {
            long next = answer.at("/header/revision").asLong();
            assertThat(next)
                    .as("the revision never goes back, as it would in an empty store")
                    .isGreaterThan(revision);
            revision = next;
            acknowledged.put(key, Instant.now());
        });
    }

    /** Of the last write that was acknowledged. */
    long revision() {
        return revision;
    }

    /** Writes go on, and each ready member has all that were acknowledged. */
    void check() {
        long before = revision;
        Eventually.holds("a write is acknowledged", Kube.LIMIT, () -> revision > before);
        Set<String> expected = Set.copyOf(acknowledged.keySet());
        assertThat(endpoints()).isNotEmpty().allSatisfy(endpoint -> {
            Set<String> missing = new TreeSet<>(expected);
            missing.removeAll(keysAt(endpoint));
            assertThat(missing).as("lost at %s", endpoint).isEmpty();
        });
    }

    /** Stops expecting the writes of this time. */
    void forgive(Instant from, Instant to) {
        acknowledged.values().removeIf(time -> time.isAfter(from) && time.isBefore(to));
    }

    private static Set<String> keysAt(String endpoint) {
        String range = "{\"key\":\"%s\",\"range_end\":\"%s\"}".formatted(encoded("written/"), encoded("written0"));
        return Set.copyOf(Eventually.find(endpoint + " answers", Kube.LIMIT, () -> post(endpoint, "range", range))
                .findValuesAsText("key"));
    }

    private List<String> endpoints() {
        return kube.list(Kubelet.SLICES + "?labelSelector=kubernetes.io/service-name=akkad-client").stream()
                .flatMap(slice -> Kube.elements(slice.path("endpoints")).stream())
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .map(endpoint -> endpoint.at("/addresses/0").asText())
                .toList();
    }

    /** Empty if it has failed. */
    private static Optional<JsonNode> post(String endpoint, String call, String json) {
        try {
            var request = (HttpURLConnection) URI.create("http://" + endpoint + ":2379/v3/kv/" + call)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(TIMEOUT_MILLIS);
            request.setReadTimeout(TIMEOUT_MILLIS);
            request.setDoOutput(true);
            request.getOutputStream().write(json.getBytes(UTF_8));
            return Optional.of(Kube.JSON.readTree(request.getInputStream()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String encoded(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(UTF_8));
    }
}
