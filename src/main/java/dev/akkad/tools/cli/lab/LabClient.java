package dev.akkad.tools.cli.lab;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Checks;
import dev.akkad.base.net.HttpCall;
import dev.akkad.tools.client.Reasons;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** A client of one member's fault API. */
final class LabClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final String endpoint;

    /** @param endpoint {@code host:port}, optionally after {@code http://} */
    LabClient(String endpoint) {
        this.endpoint = endpoint.startsWith("http://") ? endpoint.substring("http://".length()) : endpoint;
    }

    static ObjectNode request() {
        return JSON.createObjectNode();
    }

    /** Injects a fault; returns the member's description of it. */
    String post(String fault, ObjectNode request) throws LabException {
        JsonNode answer = json(send("POST", "/lab/" + fault, request.toString(), true));
        return answer.path("done").asText();
    }

    /** Gets {@code /lab} or a path below it. */
    JsonNode get(String path) throws LabException {
        return json(send("GET", path, "", true));
    }

    /** Sets a named point as gofail does. */
    void put(String point, String terms) throws LabException {
        send("PUT", "/" + point, terms, false);
    }

    private JsonNode json(String text) throws LabException {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new LabException(endpoint + " did not answer like a lab: " + e.getOriginalMessage());
        }
    }

    private String send(String method, String path, String body, boolean isJson) throws LabException {
        int status;
        String text;
        try {
            HttpCall call = new HttpCall(method, url(path), LIMIT);
            if (!method.equals("GET")) {
                call.bodyAtMostOnce(isJson ? "application/json" : "text/plain", body);
            }
            status = call.status();
            text = call.text();
        } catch (IOException e) {
            throw new LabException(
                    "no answer from " + endpoint + ": " + Reasons.of(e) + "; is this a member's --listen-lab-url?");
        }
        if (status >= 300) {
            throw new LabException(isJson ? json(text).path("error").asText("status " + status) : text.strip());
        }
        return text;
    }

    private URI url(String path) {
        try {
            URI url = URI.create("http://" + endpoint + path);
            Checks.require(url.getHost() != null, "no host");
            return url;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--endpoint: " + endpoint + " (expected: HOST:PORT)", e);
        }
    }
}
