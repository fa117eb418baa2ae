package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an init container says of its volume, as JSON under the key {@code volume.POD}. Any member's token can write it,
 * so it orders nothing.
 *
 * @param uid of the pod
 * @param refusal why its data do not start; may be empty
 * @param behindAt the {@link ClusterState#sampled} at which its data were behind; {@link #NOT_BEHIND} otherwise
 */
record Report(
        String uid,
        boolean isWaiting,
        List<DataDirectory> directories,
        String refusal,
        long behindAt,
        Attempt attempt) {
    static final long NOT_BEHIND = -1;

    private static final String KEY = "volume.";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** How a founder has fared with the bootstrap of this incarnation. */
    record Attempt(long incarnation, String problem) {
        static final Attempt NONE = new Attempt(0, "");

        boolean hasSucceeded() {
            return problem.isEmpty();
        }
    }

    boolean isRefused() {
        return !refusal.isEmpty();
    }

    Optional<DataDirectory> inPlace() {
        return directories.stream().filter(DataDirectory::isInPlace).findAny();
    }

    void writeTo(Map<String, String> data, String pod) {
        ObjectNode json = JSON.createObjectNode()
                .put("uid", uid)
                .put("waiting", isWaiting)
                .put("doubt", refusal)
                .put("behindAt", behindAt)
                .put("order", attempt.incarnation())
                .put("problem", attempt.problem());
        for (DataDirectory directory : directories) {
            json.withArray("/holdings")
                    .addObject()
                    .put("directory", directory.name())
                    .put("epoch", directory.incarnation())
                    .put("member", directory.member())
                    .put("host", directory.host())
                    .put("lineage", directory.position().lineage().encode().unsafeArray())
                    .put("revision", directory.position().revision())
                    .put("unstored", directory.unstored())
                    .put("time", directory.time().toString());
        }
        data.put(KEY + pod, json.toString());
    }

    /** By pod. A pod whose report is malformed counts as one that has not reported. */
    static Map<String, Report> allIn(Map<String, String> data) {
        Map<String, Report> reports = new TreeMap<>();
        data.forEach((key, text) -> {
            if (key.startsWith(KEY)) {
                parse(text).ifPresent(report -> reports.put(key.substring(KEY.length()), report));
            }
        });
        return reports;
    }

    private static Optional<Report> parse(String text) {
        try {
            JsonNode json = JSON.readTree(text);
            List<DataDirectory> directories = new ArrayList<>();
            for (JsonNode each : json.path("holdings")) {
                directories.add(directory(each));
            }
            return Optional.of(new Report(
                    json.path("uid").asText(),
                    json.path("waiting").asBoolean(),
                    directories,
                    json.path("doubt").asText(),
                    json.path("behindAt").asLong(),
                    new Attempt(
                            json.path("order").asLong(), json.path("problem").asText())));
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static DataDirectory directory(JsonNode json) {
        Lineage lineage = Lineage.decode(
                Bytes.wrap(Base64.getDecoder().decode(json.path("lineage").asText())));
        return new DataDirectory(
                json.path("directory").asText(),
                json.path("epoch").asLong(),
                json.path("member").asLong(),
                json.path("host").asText(),
                Position.of(lineage, json.path("revision").asLong()),
                json.path("unstored").asLong(),
                Instant.parse(json.path("time").asText()));
    }
}
