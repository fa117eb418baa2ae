package dev.akkad.it.faults;

import static dev.akkad.it.faults.AutopilotIT.awaitLog;
import static dev.akkad.it.faults.AutopilotIT.wipe;
import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.store.Released;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.directory.Supersession;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Histories that meet under the same ids. The simulation has the races; this has the files, ports and commands. */
@Group.Autopilot
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class LineageIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void aWipedFirstMemberRejoinsByItselfOrAsAnOperatorChooses() throws IOException {
        TestCluster cluster = TestCluster.of(1, "--autopilot-grace-period=1s");
        ClusterMember first = cluster.member(0);
        String alone = cluster.initialCluster();
        cluster.etcdctl(0).run("put", "k", "real").ok();
        new Changes(cluster).add(0);
        new Changes(cluster).add(0);

        foundAgain(cluster, alone);

        awaitLog(first, "this learner awaits its promotion");
        awaitLog(first, "this member is a voter");
        assertThat(value(cluster, 0)).isEqualTo("real");
        assertThat(first.dataDirectory().resolve("member.damaged/superseded")).exists();
        assertThat(akkadutl("lineage", "keep", first.dataDirectory()).stderr()).contains("nothing to choose");

        first.flags("--force-new-cluster"); // which leaves the choice to an operator, as five minutes would
        foundAgain(cluster, alone);

        awaitLog(first, "akkadutl lineage keep " + first.dataDirectory().toAbsolutePath());
        first.kill();
        first.start(alone);
        awaitLog(first, "an operator must choose");
        assertThat(akkadutl("lineage", "show", first.dataDirectory()).ok())
                .contains("was founded empty", "holds revision 2", "is superseded");
        akkadutl("lineage", "keep", first.dataDirectory()).ok();
        first.awaitReady();
        assertThat(value(cluster, 0)).isEqualTo("empty");
        assertThat(value(cluster, 1)).isEqualTo("real");

        // As if this volume had been mounted just before the summons was recorded.
        ClusterMember second = cluster.member(1);
        String status = cluster.etcdctl(1).akkadctl().run("autopilot", "status").ok();
        second.terminate(LIMIT);
        new RebuildFiles(second.dataDirectory())
                .supersede(new Supersession(Long.parseUnsignedLong(status.replaceAll(".* ", ""), 16), true, Map.of()));
        cluster.start(1);
        assertThat(value(cluster, 1)).isEqualTo("real");
    }

    private static void foundAgain(TestCluster cluster, String alone) {
        ClusterMember first = cluster.member(0);
        wipe(first);
        cluster.members().subList(1, 3).forEach(ClusterMember::pause);
        first.start(alone);
        first.awaitReady();
        cluster.etcdctl(0).run("put", "k", "empty").ok();
        cluster.members().subList(1, 3).forEach(ClusterMember::resume);
    }

    @Test
    void aMemberThatAForcingHasRemovedSaysThatItHasLaterWrites() {
        TestCluster cluster = TestCluster.of(3);
        AutopilotIdentityIT.awaitHistory(cluster, 0, 1, 2);
        cluster.etcdctl(0).run("put", "k", "shared").ok();
        cluster.member(0).terminate(LIMIT);
        new Changes(cluster).insist(1, "put", "k", "later");
        cluster.member(1).kill();
        cluster.member(2).kill();
        cluster.member(0).flags("--force-new-cluster");
        cluster.start(0);

        cluster.launch(1);

        assertThat(cluster.member(1).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
        assertThat(cluster.member(1).log()).contains("with --force-new-cluster, after revision 2");
        assertThat(cluster.etcdctl(0).akkadctl().run("status").stdout())
                .containsIgnoringWhitespaces("was forced at", "from revision 2 of history");
        assertThat(value(cluster, 0)).isEqualTo("shared");
    }

    @Test
    void aDirectoryOfTheReleaseWithoutFrontServesGoesOnServingItsFront() throws IOException {
        List<Integer> ports = Ports.free(2);
        String front = "http://127.0.0.1:" + ports.get(0);
        TestCluster cluster = TestCluster.create(1, "--front=" + front + "=http://127.0.0.1:" + ports.get(1));
        new Released("c37a5dea", "stopped").unpackTo(cluster.member(0).dataDirectory());
        for (int starts = 0; starts < 2; starts++) {
            cluster.launch(0);
            awaitLog(cluster.member(0), "ready to serve");

            Tools.akkadctl(front, "put", "k", "v").ok();
            assertThat(cluster.member(0).log()).contains("add --front-serves");
            assertThat(cluster.member(0).terminate(LIMIT)).isZero();
        }
    }

    private static String value(TestCluster cluster, int index) {
        return new Changes(cluster)
                .insist(index, "get", "k", "--print-value-only")
                .strip();
    }
}
