package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process that cannot be the member that it was started as says so, and the commands that it logs work. */
@Timeout(240)
@SharesTheMachine
@Group.Membership
@AsProcesses
final class IdentityIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @Test
    void aWipedMemberWithAnOldTokenIsReplaced() {
        try (TestCluster cluster = TestCluster.impatient(3, "--initial-cluster-token=new")) {
            ClusterMember wiped = cluster.member(2);
            wiped.kill();
            FileTree.delete(wiped.dataDirectory());

            // Correcting the token afterwards does not bring the data back.
            for (String token : List.of("old", "new")) {
                wiped.flags("--initial-cluster-token=" + token);
                cluster.launch(2);
                Eventually.holds(
                        "it logs the remedy", LIMIT, () -> wiped.log().contains("--initial-cluster-state=existing"));
                assertThat(wiped.log()).contains("--initial-cluster-token", "member remove");
                assertThat(wiped.terminate(LIMIT)).isZero();
            }

            followRemedy(cluster, wiped);
            cluster.client(2).execute(Action.Write.put("k", "v"), LIMIT);
            assertThat(new Changes(cluster).list(2)).hasSize(3);
        }
    }

    @Test
    void theFirstMemberOfAClusterThatIsRebuiltInPlaceWaitsForTheOthers() {
        try (TestCluster cluster = TestCluster.impatient(3)) {
            ClusterMember first = cluster.member(0);
            for (int i = 0; i < 2; i++) {
                cluster.member(i).terminate(LIMIT);
                FileTree.delete(cluster.member(i).dataDirectory());
                cluster.member(i).flags("--initial-cluster-token=new");
                cluster.launch(i);
                Eventually.holds("it waits", LIMIT, () -> first.log().contains("waiting for the members of the new"));
            }

            first.awaitReady();
            cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, --initial-cluster-state=new",
        "false, --initial-cluster-state=new",
        "false, --initial-cluster-state=existing",
        "false, --initial-cluster-token=old"
    })
    void aDuplicateBecomesAnotherMember(boolean isCopy, String flag, @TempDir Path directory) throws IOException {
        try (TestCluster cluster = TestCluster.impatient(2)) {
            ClusterMember original = cluster.member(1);
            cluster.awaitAppliedByAll(1);
            List<Integer> ports = Ports.free(2);
            ClusterMember duplicate =
                    new ClusterMember(Program.underTest(), original.name(), directory, ports.get(0), ports.get(1));
            duplicate.flags(flag).advertise(original.peerPort());
            if (isCopy) {
                original.terminate(LIMIT);
                FileTree.copy(original.dataDirectory(), duplicate.dataDirectory());
                cluster.start(1);
            }

            duplicate.start(cluster.initialCluster());

            assertThat(duplicate.awaitEnd(LIMIT)).isOne();
            assertThat(duplicate.log())
                    .contains("is already running at " + original.peerUrl())
                    .doesNotContain("member remove");
            followRemedy(cluster, duplicate);
            cluster.client(1).execute(Action.Write.put("k", "v"), LIMIT);
            assertThat(new Changes(cluster).list(1)).hasSize(3).allMatch(line -> line.contains(", started, "));
            duplicate.close();
        }
    }

    private static void followRemedy(TestCluster cluster, ClusterMember member) {
        logged("akkadctl (--endpoints=[^\"]*)", member).forEach(command -> new Changes(cluster).insist(0, command));
        logged("\"(--initial-cluster-state=[^\"]*)", member).forEach(member::flags);
        cluster.awaitAppliedByAll(0);
        member.start(cluster.initialCluster());
        member.awaitReady();
    }

    private static List<String[]> logged(String pattern, ClusterMember member) {
        return Pattern.compile(pattern)
                .matcher(member.log())
                .results()
                .map(match -> match.group(1).split(" "))
                .toList();
    }
}
