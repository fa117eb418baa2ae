package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Jdk;
import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.packaging.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The images of the tests. akkad's is built from the Dockerfile, unless {@code -Dakkad.it.image} names a built one. */
final class Images {
    static final String REPOSITORY = "registry.test/akkad";

    private static final Duration LIMIT = Duration.ofMinutes(25);

    private Images() {}

    static void pack(Path archive) throws IOException {
        Path built = Path.of("target/image").toAbsolutePath();
        Path image = Path.of(System.getProperty("akkad.it.image", built.toString()));
        if (image.equals(built)) {
            Judges.requireImageTools();
            Shell.run(
                            LIMIT,
                            Map.of(),
                            List.of("unshare", "--mount", "src/test/tools/image", built.toString(), Jdk.HOME))
                    .ok();
        }
        JsonNode config =
                Kube.JSON.readTree(image.resolve("config.json").toFile()).at("/Docker/config");
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                "src/test/tools/pack-images",
                                image.toString(),
                                Judges.minio().resolve("minio").toString(),
                                archive.toString(),
                                "released=" + Release.SIXTH.home()),
                        config + "\n" + config.path("Env") + "\n")
                .ok();
    }
}
