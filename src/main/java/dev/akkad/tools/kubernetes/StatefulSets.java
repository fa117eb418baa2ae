package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** A release's two StatefulSets as of one read. One that does not exist is a missing node. */
record StatefulSets(String name, JsonNode voters, JsonNode replicas) {
    Scale scale() {
        return new Scale(name, size(voters), size(replicas));
    }

    /** Not so if somebody else has chosen {@code OnDelete}, to replace the pods by hand. */
    boolean isUpdatedByController() {
        return voters.at("/metadata/annotations/updated-by").asText().equals("controller");
    }

    Pod pod(JsonNode json) {
        String pod = json.at("/metadata/name").asText();
        JsonNode set = scale().isVoter(pod) ? voters : replicas;
        JsonNode strategy = set.at("/spec/updateStrategy");
        boolean isHeld = strategy.path("type").asText().equals("OnDelete")
                ? !isUpdatedByController()
                : Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1))
                        < strategy.at("/rollingUpdate/partition").asInt();
        return Pod.of(
                json,
                !isHeld
                        && isObserved(set)
                        && scale().pods().contains(pod)
                        && !json.at("/metadata/labels/controller-revision-hash")
                                .equals(set.at("/status/updateRevision")));
    }

    /** @param checksum of the values that Helm has applied, which may arrive later than the caller starts */
    boolean isRolledOut(String checksum) {
        return !voters.isMissingNode()
                && Stream.of(voters, replicas)
                        .filter(set -> !set.isMissingNode())
                        .allMatch(set -> isObserved(set)
                                && set.at("/metadata/annotations/checksum~1rollout")
                                        .asText()
                                        .equals(checksum)
                                && Stream.of("replicas", "updatedReplicas", "availableReplicas")
                                        .allMatch(count ->
                                                set.path("status").path(count).asInt() == size(set)));
    }

    private static boolean isObserved(JsonNode set) {
        return set.at("/status/observedGeneration").equals(set.at("/metadata/generation"));
    }

    private static int size(JsonNode set) {
        return set.at("/spec/replicas").asInt();
    }
}
