package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;

/** What {@code src/test/tools/image} has built. @param config its variables and its entry point */
record Image(Path root, JsonNode config) {
    static final String REPOSITORY = "registry.test/akkad";

    static Image in(Path directory) throws IOException {
        return new Image(
                directory.resolve("root"),
                Kube.JSON.readTree(directory.resolve("config.json").toFile()).at("/Docker/config"));
    }
}
