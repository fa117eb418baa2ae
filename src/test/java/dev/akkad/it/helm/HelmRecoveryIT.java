package dev.akkad.it.helm;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The recovery of a release that has every switch on. */
@Group.HelmRecovery
@SharesTheMachine
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmRecoveryIT {
    @Test
    void aSecureReleaseWaitsForItsOperatorAndIsRecovered(@TempDir Path directory) throws IOException {
        new ScenarioRunner(directory).run(RecoveryScenario.class);
    }
}
