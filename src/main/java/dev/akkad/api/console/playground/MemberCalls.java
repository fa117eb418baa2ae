package dev.akkad.api.console.playground;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.akkad.api.console.Exchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The playground's requests to members: faults go to the lab, and keys to the JSON gateway, as from any client. */
final class MemberCalls {
    private static final ObjectMapper JSON = new ObjectMapper();

    static final Duration CALL_TIMEOUT = Duration.ofSeconds(8);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** A missing node if the member does not answer. */
    CompletableFuture<JsonNode> scene(Target member, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.labUrl() + "/lab/scene"))
                .timeout(timeout)
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(MemberCalls::result)
                .exceptionally(silence -> MissingNode.getInstance());
    }

    void inject(Target member, String fault, Map<String, Object> fields) {
        post(member, member.labUrl() + "/lab/" + fault, fields, "");
    }

    /**
     * @param fields with bytes as arrays
     * @param token empty for none
     */
    JsonNode call(Target member, String method, Map<String, Object> fields, String token) {
        return post(member, member.clientUrl() + "/v3/" + method, fields, token);
    }

    private JsonNode post(Target member, String url, Map<String, Object> fields, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(CALL_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(
                        JSON.valueToTree(fields).toString()));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        try {
            return result(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        } catch (HttpTimeoutException e) {
            throw new Refusal(
                    Exchange.UNAVAILABLE, member.name() + " did not answer within " + CALL_TIMEOUT.toSeconds() + " s");
        } catch (IOException e) {
            throw new Refusal(Exchange.UNAVAILABLE, member.name() + " does not answer");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(Exchange.UNAVAILABLE, "the playground is stopping");
        }
    }

    private static JsonNode result(HttpResponse<String> response) {
        JsonNode body = parse(response.body());
        if (response.statusCode() != Exchange.OK || !body.isObject()) {
            String ofLab = body.path("error").asText(response.uri() + " answered with " + response.statusCode());
            throw new Refusal(
                    Math.max(Exchange.BAD_REQUEST, response.statusCode()),
                    body.path("message").asText(ofLab));
        }
        return body;
    }

    /** A missing node if the text is no JSON. */
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
