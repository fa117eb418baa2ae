package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;

/**
 * A member's pod.
 *
 * @param hasExited whether its member has once exited with code 0, as a removed one does
 * @param isOutdated whether its StatefulSet has a newer template for it
 */
record Pod(String name, String uid, Phase phase, boolean isDeleted, boolean hasExited, boolean isOutdated) {
    enum Phase {
        /** The scheduler has found no node for it. */
        PENDING,
        /** Its member has never run, and nothing runs now, as when its image cannot be pulled. */
        CREATING,
        /** Its init container runs. */
        PREPARING,
        /** Its member has run, and does not now. */
        EXITED,
        RUNNING,
        READY,
        /** It was ready when its node was last heard of. */
        LOST
    }

    boolean isPending() {
        return phase == Phase.PENDING;
    }

    boolean isPreparing() {
        return phase == Phase.PREPARING;
    }

    boolean isRunning() {
        return phase == Phase.RUNNING || phase == Phase.LOST || phase == Phase.READY;
    }

    boolean isReady() {
        return phase == Phase.READY;
    }

    boolean isLost() {
        return phase == Phase.LOST;
    }

    /** Ready, and not about to stop. */
    boolean isAvailable() {
        return isReady() && !isDeleted;
    }

    static List<String> names(List<Pod> pods) {
        return pods.stream().map(Pod::name).toList();
    }

    static Pod of(JsonNode pod, boolean isOutdated) {
        JsonNode member = find(pod.at("/status/containerStatuses"), "name", "akkad");
        return new Pod(
                pod.at("/metadata/name").asText(),
                pod.at("/metadata/uid").asText(),
                phase(pod.path("status"), member),
                pod.path("metadata").has("deletionTimestamp"),
                member.at("/lastState/terminated/exitCode").asInt(-1) == 0,
                isOutdated);
    }

    private static Phase phase(JsonNode status, JsonNode member) {
        if (member.path("state").has("running")) {
            if (isTrue(status, "Ready")) {
                return Phase.READY;
            }
            return isTrue(status, "ContainersReady") ? Phase.LOST : Phase.RUNNING;
        }
        if (find(status.path("initContainerStatuses"), "name", "prepare")
                .path("state")
                .has("running")) {
            return Phase.PREPARING;
        }
        if (member.findValue("terminated") != null) {
            return Phase.EXITED;
        }
        return condition(status, "PodScheduled").equals("False") ? Phase.PENDING : Phase.CREATING;
    }

    private static boolean isTrue(JsonNode status, String type) {
        return condition(status, type).equals("True");
    }

    private static String condition(JsonNode status, String type) {
        return find(status.path("conditions"), "type", type).path("status").asText();
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        for (JsonNode element : list) {
            if (element.path(field).asText().equals(value)) {
                return element;
            }
        }
        return MissingNode.getInstance();
    }
}
