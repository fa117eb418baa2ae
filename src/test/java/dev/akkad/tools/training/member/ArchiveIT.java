package dev.akkad.tools.training.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Jdk;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher lets Java ignore unknown options and an archive that does not fit, so a member starts even if its tuning
 * has no effect. Which methods are compiled varies from run to run; {@code akkad bench compare} measures the result.
 */
@Group.Packages
@AsProcesses
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ArchiveIT {
    @Test
    void aMemberUsesItsArchiveAndJava25KnowsItsOptions(@TempDir Path directory) throws IOException {
        Shell.run(Duration.ofMinutes(8), Map.of("JAVA_HOME", Jdk.HOME), List.of("bin/akkad", "--make-archive"))
                .ok();
        Path classes = directory.resolve("classes.log");
        boolean isTuned = Runtime.version().feature() == 25;
        String options = "-XX:+PrintFlagsFinal -Xlog:class+load:file=" + classes
                + (isTuned ? " -XX:-IgnoreUnrecognizedVMOptions" : "");

        TestCluster cluster = TestCluster.create(1);
        cluster.member(0).environment("JAVA_HOME", Jdk.HOME).environment("AKKAD_JAVA_OPTS", options);
        cluster.startAll();
        cluster.client(0).execute(Action.Write.put("key", "value"), Duration.ofSeconds(30));

        assertThat(Files.readString(classes))
                .as("the training has loaded what a put needs")
                .contains(" dev.akkad.machine.mvcc.Keyspace source: shared objects file")
                .contains(" dev.akkad.machine.wire.pb.etcdserverpb.PutRequest source: shared objects file");
        if (isTuned) {
            assertThat(cluster.member(0).log())
                    .as("the archive's methods are compiled without profiling")
                    .containsPattern(" AOTReplayTraining += true ")
                    .containsPattern(" Tier2ProfileDelayFactor += 200\\.0");
        }
    }
}
