package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members with several peer URLs, and with host names such as {@code db_1}, which etcd accepts and Java's URIs do not.
 */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Network
@AsProcesses
final class HostNamesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void membersConnectByNamesWithAnUnderscore() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost db_1 db_2 db_3 later_2\n");
        try (TestCluster cluster = TestCluster.create(3)) {
            for (int i = 0; i < cluster.size(); i++) {
                cluster.member(i)
                        .knownAs("db_" + (i + 1))
                        .alsoAt("unix://" + directory.resolve("peer-" + i))
                        .environment("AKKAD_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts);
            }
            cluster.startAll();
            cluster.client(1).execute(Action.Write.put("k", "v"), LIMIT);
            cluster.awaitSameHash(LIMIT);
            cluster.awaitAllUp(LIMIT);
            assertThat(cluster.etcdctl(0).run("member", "list").ok())
                    .contains(String.join(",", cluster.member(1).peerUrls()));

            MembershipIT.movesWithoutAnyRestart(cluster, "later_2");
        }
    }
}
