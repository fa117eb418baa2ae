package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Instant;

/** A container's probe of the kind {@code httpGet}. */
final class Probe {
    private final JsonNode spec;
    private final String url;
    private Instant due = Instant.MIN;
    private boolean isPassing;
    private int failures;

    /** @param kind such as {@code readinessProbe}; one that the container lacks always passes */
    Probe(JsonNode container, String kind, String address) {
        this.spec = container.path(kind);
        this.isPassing = spec.isMissingNode();
        int port = Kube.elements(container.path("ports")).stream()
                .filter(named -> named.path("name").equals(spec.at("/httpGet/port")))
                .mapToInt(named -> named.path("containerPort").asInt())
                .sum();
        this.url = "http://" + address + ":" + port + spec.at("/httpGet/path").asText();
    }

    /** Asks again if its period is over. */
    boolean passes() {
        if (!spec.isMissingNode() && Instant.now().isAfter(due)) {
            due = Instant.now().plusSeconds(spec.path("periodSeconds").asInt());
            failures = answers() ? 0 : failures + 1;
            isPassing = failures == 0 || isPassing && !hasFailed();
        }
        return isPassing;
    }

    boolean hasFailed() {
        return failures > 0 && failures >= spec.path("failureThreshold").asInt();
    }

    private boolean answers() {
        try {
            var request = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(1000 * spec.path("timeoutSeconds").asInt());
            request.setReadTimeout(request.getConnectTimeout());
            int status = request.getResponseCode();
            request.disconnect();
            return status < 400;
        } catch (IOException e) {
            return false;
        }
    }
}
