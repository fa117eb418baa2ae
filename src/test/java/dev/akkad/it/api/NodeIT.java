package dev.akkad.it.api;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Node client etcd3, unmodified, on akkad and on etcd alike. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Clients
final class NodeIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @ParameterizedTest
    @EnumSource(Program.class)
    void etcd3IsServed(Program program) {
        try (TestCluster cluster = TestCluster.of(program, 1)) {
            List<String> command = List.of(
                    Judges.node().toString(),
                    "src/test/node/etcd3_client.js",
                    cluster.member(0).endpoint(),
                    program.version());
            Shell.run(LIMIT, Map.of(), command).ok();
        }
    }
}
