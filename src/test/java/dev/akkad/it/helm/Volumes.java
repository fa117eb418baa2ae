package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The directories behind one pod's volumes. */
final class Volumes {
    private final Kube kube;
    private final JsonNode pod;
    private final Path directory;
    private final Map<String, Map<String, String>> written = new HashMap<>();
    private final Map<String, Path> paths = new ConcurrentHashMap<>();
    private String token = "";
    private int versions;

    Volumes(Kube kube, JsonNode pod, Path directory) {
        this.kube = kube;
        this.pod = pod;
        this.directory = directory;
    }

    Path path(String volume) {
        return paths.get(volume);
    }

    /**
     * Sets them up, or brings their files up to date. Returns false while an object that is not optional is missing.
     */
    boolean refresh() throws IOException {
        for (JsonNode volume : pod.at("/spec/volumes")) {
            String name = volume.path("name").asText();
            if (volume.has("emptyDir") || volume.has("persistentVolumeClaim")) {
                if (!paths.containsKey(name)) {
                    paths.put(name, writable(volume));
                }
                continue;
            }
            Optional<Map<String, String>> files = files(volume);
            if (files.isEmpty()) {
                return false;
            } else if (!files.get().equals(written.put(name, files.get()))) {
                write(name, files.get(), volume.findPath("defaultMode").asInt());
            }
        }
        return true;
    }

    private Path writable(JsonNode volume) throws IOException {
        Path path = directory.resolve(volume.path("name").asText());
        if (volume.has("persistentVolumeClaim")) {
            JsonNode claim = kube.get(Kube.CORE + "persistentvolumeclaims/"
                    + volume.findPath("claimName").asText());
            path = Path.of(kube.get("/api/v1/persistentvolumes/"
                            + claim.at("/spec/volumeName").asText())
                    .at("/spec/hostPath/path")
                    .asText());
        }
        Files.createDirectories(path);
        Network.sh("chgrp %s %s && chmod g+rwxs %2$s".formatted(group(), path));
        return path;
    }

    private String group() {
        return pod.at("/spec/securityContext/fsGroup").asText();
    }

    private Optional<Map<String, String>> files(JsonNode volume) {
        if (volume.has("projected")) {
            return kube.find(Kube.CORE + "configmaps/kube-root-ca.crt")
                    .map(root -> Map.of(
                            "ca.crt", Kube.data(root).get("ca.crt"), "namespace", Kube.NAMESPACE, "token", token()));
        }
        String path = volume.has("secret")
                ? "secrets/" + volume.at("/secret/secretName").asText()
                : "configmaps/" + volume.required("configMap").path("name").asText();
        Optional<Map<String, String>> found = kube.find(Kube.CORE + path).map(Kube::data);
        return volume.findPath("optional").asBoolean() ? Optional.of(found.orElse(Map.of())) : found;
    }

    private String token() {
        if (token.isEmpty()) {
            String account = pod.at("/spec/serviceAccountName").asText();
            token = kube.create(Kube.CORE + "serviceaccounts/" + account + "/token", "{}")
                    .at("/status/token")
                    .asText();
        }
        return token;
    }

    /** As a kubelet does it: each file is a link through {@code ..data}, which is replaced in one step. */
    private void write(String name, Map<String, String> files, int mode) throws IOException {
        Path root = directory.resolve(name);
        Path version = Files.createDirectories(root.resolve("..version-" + versions++));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = Files.writeString(version.resolve(file.getKey()), file.getValue());
            Files.setAttribute(path, "unix:gid", Integer.parseInt(group()));
            Files.setAttribute(path, "unix:mode", mode);
        }
        Files.move(
                Files.createSymbolicLink(root.resolve("..next"), version.getFileName()),
                root.resolve("..data"),
                StandardCopyOption.ATOMIC_MOVE);
        for (String file : files.keySet()) {
            if (!Files.isSymbolicLink(root.resolve(file))) {
                Files.createSymbolicLink(root.resolve(file), Path.of("..data", file));
            }
        }
        paths.put(name, root);
    }
}
