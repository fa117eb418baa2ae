package dev.akkad.it.packaging;

import static dev.akkad.it.cluster.PairStates.LIMIT;
import static dev.akkad.it.cluster.PairStates.awaitHealthy;
import static dev.akkad.it.cluster.PairStates.awaitState;
import static dev.akkad.it.cluster.PairStates.witnessFlag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.backup.Tools;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two members of release 0.2.0 become a pair, and go back. */
@Group.Upgrade
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class PairUpgradeIT {
    private final TestCluster cluster = TestCluster.create(2, "--autopilot");
    private final Path released = Release.FIFTH.executable();

    @Test
    void theyPairOnceBothAreUpgradedAndThenOnlyASnapshotLeadsBack() throws IOException {
        ClusterMember first = cluster.member(0);
        cluster.members().forEach(member -> member.program(released));
        cluster.started().etcdctl().run("put", "k", "kept").ok();

        upgrade(0);
        awaitState(first, "no failover: OLD_RELEASE");
        assertThat(cluster.directory().resolve("witness")).isEmptyDirectory();
        first.terminate(LIMIT);
        first.program(released);
        cluster.start(0);
        upgrade(0);
        upgrade(1);
        awaitHealthy(cluster);

        cluster.member(1).terminate(LIMIT);
        awaitState(first, "one copy");
        Path snapshot = cluster.directory().resolve("pair.db");
        Tools.akkadctl(first.endpoint(), "snapshot", "save", snapshot).ok();
        first.terminate(LIMIT);
        for (ClusterMember member : cluster.members()) {
            member.program(released).start(cluster.initialCluster());
            assertThat(member.awaitEnd(LIMIT)).isNotZero();
            assertThat(member.log()).contains("only a newer release of akkad knows");
            member.program(Program.AKKAD.executable());
        }
        awaitHealthy(cluster.started());

        cluster.members().forEach(ClusterMember::kill);
        cluster.members().forEach(member -> restore(member.program(released), snapshot));
        assertThat(cluster.started().etcdctl().run("get", "k").ok()).contains("kept");
    }

    /** By a variable, which the old release ignores. */
    private void upgrade(int index) throws IOException {
        cluster.member(index).terminate(LIMIT);
        cluster.member(index)
                .program(Program.AKKAD.executable())
                .environment("ETCD_WITNESS_FILE", witnessFlag(cluster).split("=", 2)[1]);
        cluster.start(index);
    }

    private void restore(ClusterMember member, Path snapshot) {
        FileTree.delete(member.dataDirectory());
        List<String> command = List.of(
                released.toString(),
                "snapshot",
                "restore",
                snapshot.toString(),
                "--name=" + member.name(),
                "--data-dir=" + member.dataDirectory(),
                "--initial-advertise-peer-urls=" + member.peerUrl(),
                "--initial-cluster=" + cluster.initialCluster());
        Shell.run(LIMIT, Map.of("AKKAD_NO_BUILD", "1"), command).ok();
    }
}
