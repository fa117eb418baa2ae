package dev.akkad.it.helm;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The plain manifest, on the real image. */
@Group.HelmRecovery
@SharesTheMachine
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class ManifestIT {
    @Test
    void aClusterOfTheReleasedManifestTakesTheGeneratedOne(@TempDir Path directory) throws IOException {
        new ScenarioRunner(directory).run(ManifestScenario.class);
    }
}
