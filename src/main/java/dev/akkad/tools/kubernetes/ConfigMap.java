package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A ConfigMap as of one read. One that does not exist has no data, and is created when it is saved. */
record ConfigMap(Namespace namespace, ObjectNode json) {
    static ConfigMap read(Namespace namespace, String name) throws IOException {
        return new ConfigMap(namespace, namespace.findOrDraft("configmaps", name));
    }

    boolean exists() {
        return Namespace.exists(json);
    }

    /** A copy. */
    Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        json.path("data")
                .properties()
                .forEach(each -> data.put(each.getKey(), each.getValue().asText()));
        return data;
    }

    ClusterState state() {
        return new ClusterState(data(), json.at("/metadata/uid").asText());
    }

    /** Returns false, and stores nothing, if somebody else has changed it since it was read. */
    boolean save(Map<String, String> data) throws IOException {
        return save(data, json.deepCopy());
    }

    /** The same for the state, which must outlive the release. */
    boolean save(ClusterState state) throws IOException {
        ObjectNode next = json.deepCopy();
        Namespace.protect(next);
        return save(state.data(), next);
    }

    private boolean save(Map<String, String> data, ObjectNode next) throws IOException {
        data.forEach(next.putObject("data")::put);
        return next.equals(json) || namespace.save("configmaps", next);
    }
}
