package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A cluster from the manifest of the releases before the chart takes today's, under writes, and grows. */
final class ManifestScenario extends Scenario {
    private ManifestScenario(String... arguments) throws IOException, InterruptedException {
        super(arguments);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new ManifestScenario(arguments).run();
        pass();
    }

    private void run() throws IOException {
        Writer writer = new Writer(kube);
        Kubelet.inBackground("writer", writer::run);
        apply("src/test/resources/dev/akkad/it/helm/released.yaml");
        writer.check();
        List<String> members =
                exec("akkad-0", "akkadctl member list | cut -d, -f1").lines();

        apply("deploy/kubernetes/akkad.yaml");
        awaitVoters(3);
        assertThat(members().values()).containsExactlyInAnyOrderElementsOf(members);
        writer.check();

        step("scale to 4");
        scale(4);
        awaitVoters(4);
        writer.check();
    }

    private void apply(String file) throws IOException {
        step("apply " + file);
        kube.apply(Files.readString(Path.of(file)).replace("akkad:VERSION", Image.REPOSITORY + ":1"));
        Eventually.holds("it is rolled out", Kube.LIMIT, () -> {
            Eventually.pass(Duration.ofMillis(300));
            JsonNode set = kube.get(Kube.APPS + "statefulsets/akkad");
            return set.at("/status/observedGeneration").equals(set.at("/metadata/generation"))
                    && set.at("/status/updatedReplicas").asInt() == 3
                    && set.at("/status/readyReplicas").asInt() == 3;
        });
    }
}
