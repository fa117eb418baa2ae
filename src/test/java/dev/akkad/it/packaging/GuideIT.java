package dev.akkad.it.packaging;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the introductory pages, and longer scenarios in the same format: see {@link Guide}. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
final class GuideIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Group.Manual
    void theCommandsOfTheGuideWork() throws IOException {
        theCommandsOfThePageWork("docs/start/first-steps.md");
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/reference/command-line.md", "docs/deploy/store-of-kubernetes.md"})
    @Group.Manual
    void theCommandsOfThePageWork(String page) throws IOException {
        GuideRun.run(page, Files.readAllLines(Program.CHECKOUT.resolve(page)), directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failures", "pod", "security"})
    @Group.Manual
    void theScenarioPasses(String name) throws IOException {
        String file = "src/test/resources/walks/" + name + ".md";

        GuideRun.run(file, Files.readAllLines(Program.CHECKOUT.resolve(file)), directory);
    }
}
