package dev.akkad.member.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.client.Startup;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.raft.WitnessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The whole verdict on the pair of m1 and m2, beside which m3 is a replica. */
final class FailoverRulesTest {
    private static final PairStatus.Takeover TAKEOVER = new PairStatus.Takeover(840_123, 8113);

    private final Seen m1 = new Seen(1);
    private final Seen m2 = new Seen(2);
    private final Seen m3 = new Seen(3);
    private final List<Seen> members = new ArrayList<>(List.of(m1, m2, m3));
    private List<Response.AlarmMember> alarms = List.of();
    private WitnessState witness = new WitnessState(7, WitnessState.Change.PAIRING, 5, 5, 0, Bytes.EMPTY);
    private PairStatus status = new PairStatus.Healthy();

    FailoverRulesTest() {
        m3.isVoter = false;
        m3.replica = true;
    }

    /** The text of all findings, which must be of these kinds. */
    private String says(Seen judge, Kind... kinds) {
        List<Finding> findings = Verdicts.of(new ClusterView(
                Seen.NOW,
                1000,
                judge.memberView(),
                members.stream()
                        .filter(member -> member.id != judge.id)
                        .map(Seen::memberView)
                        .toList(),
                alarms,
                List.of(),
                StandbyState.Mode.SERVING,
                0,
                new BackupState.NotExpected(),
                false,
                false,
                Lineage.UNKNOWN,
                new TreeMap<>(),
                witness,
                judge.isVoter ? Optional.of(status) : Optional.empty(),
                Takers.NONE));
        assertThat(findings).extracting(Finding::kind).containsExactly(kinds);
        return findings.stream().map(FailoverRulesTest::text).toList().toString();
    }

    private static String text(Finding finding) {
        return finding.headline() + finding.because() + finding.advice();
    }

    private void m2GoesOnWithout(long absent) {
        witness = new WitnessState(7, WitnessState.Change.TAKEOVER, 9, 5, absent, TAKEOVER.encode());
        status = new PairStatus.OneCopy(2, absent, Optional.of(TAKEOVER));
    }

    @Test
    void onlyAMemberOfThePairPromisesAFailover() {
        assertThat(says(m1, Kind.HEALTHY)).contains("Either member may fail.");
        assertThat(says(m3, Kind.HEALTHY)).contains("Ask one of them");
    }

    @Test
    void threeVotersAreJudgedByTheirMajority() {
        m3.isVoter = true;
        status = new PairStatus.Suspended();
        assertThat(says(m1, Kind.HEALTHY)).contains("tolerates 1 failure", "witness is not used");
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, m2 cannot reach the witness",
        "FENCED, empty location",
        "FOREIGN, empty location",
        "IGNORES_CONDITIONS, restart both",
        "NOT_CONFIGURED, Restart m2 with",
        "SILENT, both disks"
    })
    void anObstacleComesWithItsRemedyAndError(Obstacle obstacle, String phrase) {
        status = new PairStatus.NoFailover(obstacle, 2, "403");
        assertThat(says(m1, Kind.NO_FAILOVER)).contains(phrase, "403");
    }

    @Test
    void writesPauseUntilTheTakeover() {
        m1.heardAt = 1;
        status = new PairStatus.NoFailover(Obstacle.SILENT, 1, "");
        assertThat(says(m2, Kind.NO_MAJORITY)).contains("has taken over").doesNotContain("lost-data.md");

        witness = WitnessState.NONE;
        assertThat(says(m2, Kind.NO_MAJORITY)).contains("needs 2 of the 2");
    }

    @Test
    void aSurvivorAndItsReplicaReportOnlyTheSingleCopy() {
        m1.heardAt = 1;
        m2GoesOnWithout(1);
        for (Seen judge : List.of(m2, m3)) {
            assertThat(says(judge, Kind.ONE_COPY))
                    .contains(
                            "m2 has been alone since 1970-01-01T00:14:00Z",
                            "after revision 8113",
                            "Start m1",
                            "member replace 1");
        }

        m1.heardAt = Seen.NOW;
        assertThat(says(m1, Kind.ONE_COPY)).contains("m1 runs").doesNotContain("replace");

        members.remove(m1);
        m2GoesOnWithout(0);
        assertThat(says(m2, Kind.ONE_COPY)).contains("Add a second member");
    }

    @Test
    void noAdviceStopsTheSurvivorOrMovesItsLeadership() {
        m2GoesOnWithout(1);
        m2.diskFull = true;
        m2.syncMicros = 500_000;
        alarms = List.of(new Response.AlarmMember(2, Request.AlarmType.CORRUPT));
        assertThat(says(m2, Kind.CORRUPT, Kind.NO_SPACE, Kind.ONE_COPY, Kind.SLOW_DISK))
                .doesNotContain("stop that member", "Stop m2", "move-leader", "member replace");
    }

    @Test
    void withoutTheSurvivorTheOtherWaits() {
        m2GoesOnWithout(1);
        status = new PairStatus.Waiting(Obstacle.CLAIM_LOST, 2, 8200, "");
        m1.leader = 0;
        m1.leaderlessMillis = 5000;
        assertThat(says(m1, Kind.WAITING)).contains("m2 answers");

        m2.heardAt = 1;
        assertThat(says(m1, Kind.WAITING))
                .contains("m2 may have gone on alone", "Start m2", "Forcing m1 loses any writes after revision 8200");
        assertThat(says(m3, Kind.NO_MAJORITY, Kind.ONE_COPY, Kind.NOT_SERVING)).contains("A write needs m2");
    }

    @ParameterizedTest
    @EnumSource
    void aStartingMemberSaysThatItWaitsAndNothingPrivate(Obstacle obstacle) {
        Optional<PairStatus> waiting = Optional.of(new PairStatus.Waiting(obstacle, 2, 8200, "s3://private"));
        for (Startup.Phase phase : List.of(Startup.Phase.AWAITING_LEADER, Startup.Phase.AWAITING_WITNESS)) {
            assertThat(text(new Startup(phase, 0, 0, 0).verdict(waiting)))
                    .contains("Start the other member", "Forcing")
                    .doesNotContain("8200", "private", "%s");
        }
        assertThat(new Startup(Startup.Phase.OPENING_STORE, 0, 0, 0)
                        .verdict(waiting)
                        .kind())
                .isEqualTo(Kind.STARTING);
    }
}
