package dev.akkad.it.api;

import static dev.akkad.it.cluster.TestPair.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestPair;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real clients go on after the loss of the follower, and then of the leader. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Pair
@AsProcesses
final class PairClientsIT {
    @TempDir
    Path directory;

    @Test
    void theApiServerLosesNoWriteAndNoEvent() throws Exception {
        TestPair pair = TestPair.create(TestPair.witnessIn(directory.resolve("witness")));
        Path own = pair.cluster().directory();
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, own.resolve("pki"));
        List<String> urls = KubeControlPlaneIT.startWithTls(pair.cluster(), pki);
        try (ControlPlane plane =
                new ControlPlane(programs, pki, own, Ports.free(1).get(0))) {
            plane.startApiServer(urls, "--watch-cache-sizes=configmaps#0"); // a cache would hide a loss
            try (ConfigMapTraffic traffic = new ConfigMapTraffic(plane.api(), LIMIT)) {
                loseEach(pair, () -> traffic.awaitMoreWrites(50));
                traffic.stopWriting();
                List<ConfigMapTraffic.Written> watched = traffic.watchedUpToANewWrite();

                assertThat(traffic.stored())
                        .containsAll(traffic.acknowledged())
                        .startsWith(watched.toArray(ConfigMapTraffic.Written[]::new));
            }
            plane.checkRunning();
        }
    }

    @Test
    void patronisLeaderKeepsItsLock() throws Exception {
        TestPair pair = TestPair.create(TestPair.witnessIn(directory.resolve("witness")))
                .healthy();
        File log = pair.cluster().directory().resolve("patroni.log").toFile();
        Process patroni = Leftovers.launch(new ProcessBuilder(
                        Judges.python().toString(),
                        "src/test/python/patroni_failover.py",
                        pair.cluster().endpoints())
                .redirectErrorStream(true)
                .redirectOutput(log));
        try {
            loseEach(pair, () -> {
                long wanted = renewals(log) + 3;
                Eventually.holds("Patroni renews its lock", LIMIT, () -> renewals(log) >= wanted);
            });
            patroni.getOutputStream().close();

            assertThat(patroni.waitFor()).as(() -> contentOf(log)).isZero();
        } finally {
            Shell.destroy(patroni);
        }
    }

    private static long renewals(File log) {
        return contentOf(log).lines().filter("renewed"::equals).count();
    }

    private static void loseEach(TestPair pair, Runnable awaitProgress) {
        awaitProgress.run();
        int follower = pair.healthy().cluster().follower();
        for (int index : List.of(follower, 1 - follower)) {
            pair.healthy().member(index).kill();
            awaitProgress.run();
        }
    }
}
