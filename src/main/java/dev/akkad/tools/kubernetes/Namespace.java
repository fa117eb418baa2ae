package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.input.Typed;
import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;

/** This pod's namespace at the API server. A path such as {@code pods/akkad-0} is relative to it. */
record Namespace(ApiClient api, String name) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);

    static Namespace ofThisPod() throws Failure, IOException {
        String host = variable("KUBERNETES_SERVICE_HOST");
        String server =
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + variable("KUBERNETES_SERVICE_PORT");
        // A pod's address changes whenever it is replaced.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        try {
            ClientTls tls = new ClientTls(ACCOUNT.resolve("ca.crt"), null, null, false);
            return new Namespace(
                    new ApiClient(server, tls::sockets, Namespace::token, SILENCE_MAX),
                    Files.readString(ACCOUNT.resolve("namespace")).strip());
        } catch (TlsException e) {
            throw new Failure(Failure.BAD_CONNECTION, e.text());
        }
    }

    static String variable(String name) throws Failure {
        String value = Typed.environment().getOrDefault(name, "");
        if (value.isEmpty()) {
            throw Failure.error(name + " is not set")
                    .withHint("akkadctl: this command runs in the pods of akkad's Helm chart; see docs/deploy/helm.md");
        }
        return value;
    }

    /** The kubelet renews it every hour. */
    private static String token() {
        try {
            return Files.readString(ACCOUNT.resolve("token")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A missing node if it does not exist. */
    JsonNode find(String path) throws IOException {
        try {
            return JSON.readTree(api.get(absolute(path)));
        } catch (ApiClient.Refusal e) {
            requireStatus(e, ApiClient.Refusal.NOT_FOUND);
            return JSON.missingNode();
        }
    }

    /** The stored object, or else one that {@link #save} creates, with the release's labels. */
    ObjectNode findOrDraft(String kind, String object) throws IOException {
        if (find(kind + "/" + object) instanceof ObjectNode found) {
            return found;
        }
        ObjectNode draft = JSON.createObjectNode();
        draft.putObject("metadata")
                .put("name", object)
                .set("labels", JSON.readTree(Typed.environment().getOrDefault("AKKAD_LABELS", "{}")));
        return draft;
    }

    static boolean exists(JsonNode object) {
        return object.path("metadata").has("resourceVersion");
    }

    /** Returns false, and stores nothing, if somebody else has changed or created the object since it was read. */
    boolean save(String kind, ObjectNode object) throws IOException {
        try {
            if (exists(object)) {
                api.replace(absolute(kind + "/" + object.at("/metadata/name").asText()), object.toString());
            } else {
                api.create(absolute(kind), object.toString());
            }
            return true;
        } catch (ApiClient.Refusal e) {
            requireStatus(e, ApiClient.Refusal.CONFLICT);
            return false;
        }
    }

    /** Tells Helm, Argo CD, Flux and {@code kubectl apply --prune} to leave an object that their manifests lack. */
    static void protect(ObjectNode object) {
        object.withObject("/metadata/annotations")
                .put("helm.sh/resource-policy", "keep")
                .put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
                .put("argocd.argoproj.io/compare-options", "IgnoreExtraneous")
                .put("kustomize.toolkit.fluxcd.io/prune", "disabled")
                .remove("kubectl.kubernetes.io/last-applied-configuration");
        if (object.at("/metadata/labels") instanceof ObjectNode labels) {
            labels.remove("applyset.kubernetes.io/part-of");
        }
    }

    String absolute(String path) {
        return (path.startsWith("statefulsets") ? "/apis/apps/v1" : "/api/v1") + "/namespaces/" + name + "/" + path;
    }

    private static void requireStatus(ApiClient.Refusal refusal, int expected) throws ApiClient.Refusal {
        if (refusal.status() != expected) {
            throw refusal;
        }
    }
}
