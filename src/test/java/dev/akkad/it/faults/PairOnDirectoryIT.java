package dev.akkad.it.faults;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.TestPair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A class of its own, so that it can run beside {@link PairOnMinIoIT}. */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Pair
@AsProcesses
final class PairOnDirectoryIT {
    @Test
    void eitherMemberMayFail(@TempDir Path directory) throws IOException {
        TestPair pair = TestPair.create(TestPair.witnessIn(directory.resolve("witness")));
        new PairFaults(pair, 1).run();
        pair.cluster().close();
    }
}
