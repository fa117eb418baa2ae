package dev.akkad.api.console.playground;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.akkad.api.console.Exchange;
import dev.akkad.base.net.HttpCall;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The playground's requests to members: faults go to the lab, and keys to the JSON gateway, as from any client. */
final class MemberCalls {
    private static final ObjectMapper JSON = new ObjectMapper();

    static final Duration CALL_TIMEOUT = Duration.ofSeconds(8);

    /** A missing node if the member does not answer. */
    CompletableFuture<JsonNode> scene(Target member, Duration timeout) {
        URI url = URI.create(member.labUrl() + "/lab/scene");
        return CompletableFuture.supplyAsync(() -> getOrMissing(url, timeout), Thread::startVirtualThread);
    }

    private static JsonNode getOrMissing(URI url, Duration timeout) {
        try {
            return result(new HttpCall("GET", url, timeout), url);
        } catch (IOException | Refusal silence) {
            return MissingNode.getInstance();
        }
    }

    void inject(Target member, String fault, Map<String, Object> fields) {
        post(member, URI.create(member.labUrl() + "/lab/" + fault), fields, "");
    }

    /**
     * @param fields with bytes as arrays
     * @param token empty for none
     */
    JsonNode call(Target member, String method, Map<String, Object> fields, String token) {
        return post(member, URI.create(member.clientUrl() + "/v3/" + method), fields, token);
    }

    private static JsonNode post(Target member, URI url, Map<String, Object> fields, String token) {
        try {
            HttpCall call = new HttpCall("POST", url, CALL_TIMEOUT);
            if (!token.isEmpty()) {
                call.header("Authorization", token);
            }
            return result(
                    call.bodyAtMostOnce(
                            "application/json", JSON.valueToTree(fields).toString()),
                    url);
        } catch (SocketTimeoutException e) {
            throw new Refusal(
                    Exchange.UNAVAILABLE, member.name() + " did not answer within " + CALL_TIMEOUT.toSeconds() + " s");
        } catch (IOException e) {
            throw new Refusal(Exchange.UNAVAILABLE, member.name() + " does not answer");
        }
    }

    private static JsonNode result(HttpCall call, URI url) throws IOException {
        JsonNode body = parse(call.text());
        if (call.status() != Exchange.OK || !body.isObject()) {
            String ofLab = body.path("error").asText(url + " answered with " + call.status());
            throw new Refusal(
                    Math.max(Exchange.BAD_REQUEST, call.status()),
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
