package dev.akkad.it.helm;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of a release, on the real image. */
@Group.Helm
@SharesTheMachine
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmIT {
    @Test
    void aReleaseIsUpgradedAndScaledAndComesBackFromItsBackup(@TempDir Path directory) throws IOException {
        new ScenarioRunner(directory).run(LifeScenario.class);
    }
}
