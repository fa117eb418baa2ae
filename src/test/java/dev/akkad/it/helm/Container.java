package dev.akkad.it.helm;

import static dev.akkad.base.Shell.quote;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a container, as its spec says: in mount and process namespaces of its own, in the image's root. */
final class Container {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    /** What the containers of a pod share. */
    record Home(Kube kube, Image image, JsonNode pod, Volumes volumes, Network.Sandbox sandbox, Path hosts) {}

    private final Home home;
    private final JsonNode spec;
    private final Map<String, String> variables = new LinkedHashMap<>();
    private final Process process;

    Container(Home home, JsonNode spec, Path log) throws IOException {
        this.home = home;
        this.spec = spec;
        assertThat(spec.path("image").asText()).startsWith(Image.REPOSITORY + ":");
        readVariables();
        List<String> words = new ArrayList<>(Kube.texts(
                spec.has("command")
                        ? spec.path("command")
                        : home.image().config().path("Entrypoint")));
        words.addAll(Kube.texts(spec.path("args")));
        ProcessBuilder builder = new ProcessBuilder("nsenter", home.sandbox().enter(), "unshare", "--mount", "--pid");
        builder.command().addAll(List.of("--kill-child", "sh", "-ec", mounts() + "exec \"$@\"", "sh"));
        builder.command().addAll(inside(words.stream().map(this::expand).toList()));
        this.process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    private void readVariables() {
        for (String variable : Kube.texts(home.image().config().path("Env"))) {
            variables.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        variables.putAll(Map.of("KUBERNETES_SERVICE_HOST", Network.GATEWAY, "KUBERNETES_SERVICE_PORT", "443"));
        for (JsonNode source : spec.path("envFrom")) {
            String path = Kube.CORE + "secrets/" + source.at("/secretRef/name").asText();
            if (!source.at("/secretRef/optional").asBoolean()
                    || home.kube().find(path).isPresent()) {
                variables.putAll(Kube.data(home.kube().get(path)));
            }
        }
        for (JsonNode variable : spec.path("env")) {
            String value = variable.has("valueFrom")
                    ? home.pod()
                            .requiredAt("/"
                                    + variable.requiredAt("/valueFrom/fieldRef/fieldPath")
                                            .asText()
                                            .replace('.', '/'))
                            .asText()
                    : expand(variable.path("value").asText());
            variables.put(variable.path("name").asText(), value);
        }
    }

    private String expand(String text) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
    }

    /** The memory limit is only shown, for the launcher to size the heap by it. */
    private String mounts() throws IOException {
        Path root = home.image().root();
        String limit = spec.at("/resources/limits/memory").asText().replace("i", "");
        StringBuilder script = new StringBuilder("""
                cd %s; mount --bind . .; cd "$PWD"
                mount -t proc proc proc; mount --rbind /dev dev; mount -t tmpfs tmpfs sys
                mkdir -p sys/fs/cgroup; numfmt --from=iec %s >sys/fs/cgroup/memory.max
                touch etc/hosts; mount --bind %s etc/hosts; echo nameserver 127.0.0.1 >etc/resolv.conf
                """.formatted(quote(root.toString()), limit, home.hosts()));
        for (JsonNode mount : spec.path("volumeMounts")) {
            // In the image, /var/run is a link that would lead out of it.
            Path point = root.resolve(mount.path("mountPath").asText().replaceFirst("^/(var/(?=run/))?", ""));
            Files.createDirectories(point);
            script.append("mount -o bind,%s %s %s%n"
                    .formatted(
                            mount.path("readOnly").asBoolean() ? "ro" : "rw",
                            home.volumes().path(mount.path("name").asText()),
                            quote(point.toString())));
        }
        if (spec.at("/securityContext/readOnlyRootFilesystem").asBoolean()) {
            script.append("mount -o remount,bind,ro " + quote(root.toString()) + "\n");
        }
        return script.toString();
    }

    private List<String> inside(List<String> words) {
        JsonNode security = home.pod().at("/spec/securityContext");
        List<String> command = new ArrayList<>(List.of(
                "/usr/sbin/chroot",
                "--userspec=" + security.required("runAsUser") + ":" + security.required("runAsGroup"),
                "--groups=" + security.required("fsGroup"),
                home.image().root().toString(),
                "setpriv",
                "--no-new-privs",
                "env",
                "-i",
                "--chdir="
                        + spec.path("workingDir")
                                .asText(home.image().config().path("WorkingDir").asText())));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(words);
        return command;
    }

    /** The command that runs these words in the container, as {@code kubectl exec} does. */
    List<String> exec(List<String> words) {
        long pid = main().map(ProcessHandle::pid).orElse(0L);
        return Stream.concat(
                        Stream.of("nsenter", "--target=" + pid, "--mount", "--net", "--pid"), inside(words).stream())
                .toList();
    }

    private Optional<ProcessHandle> main() {
        return process.children().findFirst();
    }

    JsonNode spec() {
        return spec;
    }

    boolean isRunning() {
        return process.isAlive();
    }

    int exitCode() {
        return process.exitValue();
    }

    void terminate() {
        main().ifPresent(ProcessHandle::destroy);
    }

    void kill() {
        Shell.destroy(process);
        process.onExit().join();
    }
}
