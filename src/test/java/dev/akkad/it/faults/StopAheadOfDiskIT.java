package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member gets SIGTERM while its disk pauses, after it has answered a put that its own journal lacks. */
@Group.Lifecycle
@AsProcesses
@SharesTheMachine
@Timeout(300)
final class StopAheadOfDiskIT {
    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final String LEAD = "akkad_entries_ahead_of_disk";

    @Test
    void itWaitsForItsJournalSoThatAForcingLosesNothing() {
        try (Labs labs = Labs.start(3)) {
            TestCluster cluster = labs.cluster();
            ClusterMember slow = answerAPutDuringAPause(labs, Duration.ofSeconds(3));

            assertThat(slow.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);

            cluster.member(1).kill();
            cluster.member(2).kill();
            slow.flags("--force-new-cluster");
            cluster.start(0);
            try (EtcdClient client = new EtcdClient(slow.endpoint())) {
                assertThat(client.count("last", "last\0")).isOne();
            }
        }
    }

    @Test
    void itSaysWhatItLeavesBehindIfTheDiskDoesNotReturn() {
        try (Labs labs = Labs.start(3)) {
            ClusterMember slow = answerAPutDuringAPause(labs, Duration.ofMinutes(1));

            assertThat(slow.terminate(LIMIT)).isEqualTo(ExitCode.DISK);

            assertThat(slow.log()).containsPattern("lacks \\d+ answered entr").doesNotContain("the journal has them");
        }
    }

    private static ClusterMember answerAPutDuringAPause(Labs labs, Duration pause) {
        ClusterMember slow = labs.cluster().member(0);
        EtcdClient client = labs.cluster().client(0);
        labs.fault(0, "disk", Map.of("file", "journal", "slowMillis", 200));
        Eventually.holds("it runs ahead of its disk", LIMIT, () -> {
            client.execute(Action.Write.put("k", "v"), LIMIT);
            return slow.metric(LEAD) > 0;
        });
        Eventually.holds("its disk catches up", LIMIT, () -> slow.metric(LEAD) == 0);
        labs.fault(0, "disk", Map.of("file", "journal", "slowMillis", pause.toMillis()));
        client.execute(Action.Write.put("last", "v"), LIMIT);
        return slow;
    }
}
