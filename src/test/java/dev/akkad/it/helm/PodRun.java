package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The life of a pod with one container: its init containers, restarts, probes, hook and status. */
final class PodRun {
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration BACK_OFF = Duration.ofSeconds(2);

    private final Container.Home home;
    private final Path logs;
    private final String name;
    private final String uid;
    private final ObjectNode containerStatus = Kube.JSON.createObjectNode();
    private final ArrayNode initStatuses = Kube.JSON.createArrayNode();

    private volatile Optional<Container> current = Optional.empty();
    private volatile Instant killAt = Instant.MAX;
    private Instant refreshed = Instant.MIN;
    private String reported = "";

    PodRun(Container.Home home, Path logs) {
        this.home = home;
        this.logs = logs;
        this.name = home.pod().at("/metadata/name").asText();
        this.uid = home.pod().at("/metadata/uid").asText();
    }

    /** Any thread may call it. */
    void endWithin(long seconds) {
        killAt = Collections.min(List.of(killAt, Instant.now().plusSeconds(seconds)));
    }

    Container container() {
        return current.orElseThrow();
    }

    private boolean isEnding() {
        return !killAt.equals(Instant.MAX);
    }

    void run() throws IOException {
        assertThat(home.pod().at("/spec/containers")).hasSize(1);
        JsonNode main = home.pod().at("/spec/containers/0");
        containerStatus
                .put("name", main.path("name").asText())
                .put("image", main.path("image").asText());
        containerStatus.put("restartCount", 0).putObject("state").putObject("waiting");
        while (!isEnding() && !home.volumes().refresh()) {
            Eventually.pass(TICK);
        }
        report("Pending", false);
        for (JsonNode init : home.pod().at("/spec/initContainers")) {
            ObjectNode status =
                    initStatuses.addObject().put("name", init.path("name").asText());
            status.putObject("state").putObject("running");
            report("Pending", false);
            if (!isEnding()) {
                runOnce(init, false);
            }
            status.putObject("state").putObject("terminated").put("exitCode", 0);
        }
        while (!isEnding()) {
            runOnce(main, true);
            containerStatus
                    .putObject("lastState")
                    .putObject("terminated")
                    .put("exitCode", container().exitCode());
            containerStatus.put(
                    "restartCount", containerStatus.path("restartCount").asInt() + 1);
            containerStatus.putObject("state").putObject("waiting");
            if (!isEnding()) {
                report("Running", false);
                Eventually.pass(BACK_OFF);
            }
        }
        home.sandbox().remove();
        home.kube().erase(Kube.CORE + "pods/" + name, uid);
    }

    /** A container that crashes fails the test. One that exits with code 0 is a removed member. */
    private void runOnce(JsonNode spec, boolean isMain) throws IOException {
        Path log = logs.resolve("%s.%s.%s.log"
                .formatted(name, home.sandbox().name(), spec.path("name").asText()));
        Container container = new Container(home, spec, log);
        current = Optional.of(container);
        String address = home.sandbox().address();
        Probe startup = new Probe(spec, "startupProbe", address);
        Probe liveness = new Probe(spec, "livenessProbe", address);
        Probe readiness = new Probe(spec, "readinessProbe", address);
        boolean hasStarted = false;
        while (container.isRunning() && !isEnding()) {
            hasStarted = hasStarted || startup.passes();
            boolean isAlive = hasStarted ? liveness.passes() || !liveness.hasFailed() : !startup.hasFailed();
            assertThat(isAlive).as("the probes would restart %s", name).isTrue();
            if (isMain) {
                containerStatus.putObject("state").putObject("running");
                report("Running", hasStarted && readiness.passes());
            }
            if (Instant.now().isAfter(refreshed.plus(BACK_OFF))) {
                refreshed = Instant.now();
                boolean unused = home.volumes().refresh();
            }
            Eventually.pass(TICK);
        }
        assertThat(isEnding() || container.exitCode() == 0)
                .as("%s has crashed", log)
                .isTrue();
        stop(container, log);
    }

    private void stop(Container container, Path log) throws IOException {
        JsonNode hook = container.spec().at("/lifecycle/preStop/exec/command");
        if (container.isRunning() && !hook.isMissingNode() && Instant.now().isBefore(killAt)) {
            Process preStop = new ProcessBuilder(container.exec(Kube.texts(hook)))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            whileInTime(preStop::isAlive);
        }
        if (Instant.now().isBefore(killAt)) {
            container.terminate();
            whileInTime(container::isRunning);
        }
        container.kill();
    }

    private void whileInTime(Supplier<Boolean> isRunning) {
        while (isRunning.get() && Instant.now().isBefore(killAt)) {
            Eventually.pass(TICK);
        }
    }

    private void report(String phase, boolean isReady) {
        containerStatus.put("ready", isReady);
        if (reported.equals(phase + initStatuses + containerStatus)) {
            return;
        }
        reported = phase + initStatuses + containerStatus;
        home.kube().change(Kube.CORE + "pods/" + name + "/status", pod -> {
            if (pod.at("/metadata/uid").asText().equals(uid)) {
                ObjectNode status = pod.withObject("/status");
                status.put("phase", phase).put("podIP", home.sandbox().address());
                status.putArray("containerStatuses").add(containerStatus);
                status.set("initContainerStatuses", initStatuses);
                status.putArray("conditions")
                        .addObject()
                        .put("type", "Ready")
                        .put("status", isReady ? "True" : "False")
                        .put(
                                "lastTransitionTime",
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
            }
        });
    }
}
