package dev.akkad.it.packaging;

import static dev.akkad.it.cluster.PairStates.LIMIT;
import static dev.akkad.it.cluster.PairStates.awaitHealthy;
import static dev.akkad.it.cluster.PairStates.awaitState;
import static dev.akkad.it.cluster.PairStates.witnessFlag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pair of the last release changes to this one and back, under load. Each goes on alone in turn. */
@Group.Upgrade
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class PairUpgradeIT {
    private final TestCluster cluster = TestCluster.create(2, "--autopilot");
    private final Path released = Release.SIXTH.executable();

    @Test
    void rollsFromTheLastReleaseToThisOneAndBack() throws IOException {
        String witness = witnessFlag(cluster);
        cluster.members().forEach(member -> member.program(released).flags(witness));
        awaitHealthy(cluster.started());
        try (Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            roll(load, Program.AKKAD.executable());
            roll(load, released);
            List<Op> ops = load.stop();

            cluster.awaitSameHash(LIMIT);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    private void roll(Load load, Path program) {
        for (int index = 0; index < 2; index++) {
            ClusterMember member = cluster.member(index);
            load.around(() -> assertThat(member.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED));
            awaitState(cluster.member(1 - index), "one copy");
            load.awaitProgress(UpgradeIT.WRITES, LIMIT);
            member.program(program);
            cluster.start(index);
            awaitHealthy(cluster);
            load.spread();
            load.awaitProgress(UpgradeIT.WRITES, LIMIT);
        }
    }
}
