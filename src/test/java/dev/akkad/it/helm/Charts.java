package dev.akkad.it.helm;

import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Other forms of the chart than the checkout's. */
final class Charts {
    private static final String PARENT = """
            apiVersion: v2
            name: site
            version: 1.0.0
            dependencies:
              - {name: akkad, version: "*", alias: main}
              - {name: akkad, version: "*", alias: events, condition: events.enabled}
            """;

    private Charts() {}

    /** Unpacks {@code deploy} of 0.3.0 into the directory, and returns its chart. */
    static Path unpackRelease(Path directory) throws IOException {
        Files.createDirectories(directory);
        String script = "git -c safe.directory='*' archive a29b3f5e deploy | tar x -C \"$0\"";
        Shell.run(Kube.LIMIT, Map.of(), List.of("bash", "-eo", "pipefail", "-c", script, directory.toString()))
                .ok();
        return directory.resolve(Kube.CHART);
    }

    /** Makes the directory a chart that uses the other as {@code main} and as {@code events}, and returns it. */
    static Path withTwoAliases(Path directory, Path chart) throws IOException {
        FileTree.copy(
                chart, Files.createDirectories(directory.resolve("charts")).resolve("akkad"));
        Files.writeString(directory.resolve("Chart.yaml"), PARENT);
        return directory;
    }

    /** The values of a {@code --set}, as a parent chart passes them to this alias. */
    static String under(String alias, String values) {
        return alias + "." + values.replace(",", "," + alias + ".");
    }
}
