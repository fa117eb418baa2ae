package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Manual;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the operators' manual, and longer scenarios in the same format: see {@link Guide}. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Manual
final class OperationsIT {
    private static final String WALKS = "src/test/resources/walks/";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The pages continue each other in the order of the index, on one cluster. */
    @Test
    void theCommandsOfThePagesWork() throws IOException {
        List<String> lines = Manual.operations().stream()
                .flatMap(page -> Manual.read(page).lines())
                .map(OperationsIT::onLoopback)
                .toList();
        assertThat(Guide.parse(lines))
                .as("commands, none of which may leave this machine")
                .isNotEmpty()
                .noneMatch(step -> step.script().contains("10.0.0."));
        Files.copy(Program.CHECKOUT.resolve(WALKS + "hosts.sh"), directory.resolve("hosts.sh"));

        GuideRun.run("the pages of docs/OPERATIONS.md, joined", lines, directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "space", "corruption", "snapshots", "metrics", "flags"})
    void theScenarioPasses(String name) throws IOException {
        String file = WALKS + name + ".md";

        GuideRun.run(file, Files.readAllLines(Program.CHECKOUT.resolve(file)), directory);
    }

    /** Maps the page's three hosts to three pairs of loopback ports, which {@link GuideRun} replaces by free ones. */
    private static String onLoopback(String line) {
        return line.replace("10.0.0.1:", "127.0.0.1:")
                .replace("10.0.0.2:", "127.0.0.1:2")
                .replace("10.0.0.3:", "127.0.0.1:3");
    }
}
