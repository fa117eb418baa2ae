package dev.akkad.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.machine.StandbyState;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.page.Verdict.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A healthy cluster of three as m1 sees it, with one thing after the other going wrong. */
final class VerdictsTest {
    private static final long NOW = 1_000_000;

    private final Seen m1 = new Seen(1);
    private final Seen m2 = new Seen(2);
    private final Seen m3 = new Seen(3);
    private final List<Response.AlarmMember> alarms = new ArrayList<>();
    private final List<Situation.Election> elections = new ArrayList<>();
    private long leaderlessSince;
    private long slowWatchersSince;
    private StandbyState.Mode mode = StandbyState.Mode.SERVING;

    private static final class Seen {
        final long id;
        boolean isVoter = true;
        long heardAt = NOW;
        long leader = 2;
        long durable = 10;
        long committed = 10;
        long applied = 10;
        long size = 100;
        long syncMicros = 1000;
        List<Long> heard = List.of();
        long reportAge;
        long behind;
        long stuckSince;

        Seen(long id) {
            this.id = id;
        }

        Situation.Sighting sighting() {
            MemberReport report = new MemberReport(
                    "follower",
                    1,
                    leader,
                    committed,
                    applied,
                    durable,
                    10,
                    List.of(),
                    1,
                    size,
                    1000,
                    false,
                    syncMicros,
                    0,
                    1,
                    heard,
                    "",
                    "",
                    "1.0.0",
                    0,
                    false,
                    0,
                    0,
                    0);
            boolean isHeard = heardAt == NOW;
            return new Situation.Sighting(
                    id,
                    "m" + id,
                    isVoter,
                    isHeard,
                    heardAt,
                    false,
                    1,
                    report,
                    reportAge,
                    isHeard && reportAge == 0,
                    behind,
                    stuckSince);
        }
    }

    private Verdict says(Kind kind, String... phrases) {
        Verdict verdict = Verdicts.of(new Situation(
                NOW,
                1000,
                m1.sighting(),
                List.of(m2.sighting(), m3.sighting()),
                alarms,
                leaderlessSince,
                elections,
                slowWatchersSince,
                mode));
        assertThat(verdict.kind()).isEqualTo(kind);
        assertThat(verdict.toString()).contains(phrases);
        return verdict;
    }

    @Test
    void clusterThatDoesNotServeIsNotCalledHealthy() {
        mode = StandbyState.Mode.STANDBY;
        says(Kind.STANDBY, "serializable reads");
        mode = StandbyState.Mode.HELD;
        says(Kind.CUTTING_OVER, "--abort");
        mode = StandbyState.Mode.FENCED;
        says(Kind.CUTTING_OVER, "--abort");
    }

    @Test
    void theWorstThatHoldsIsSaid() {
        says(Kind.HEALTHY, "3 of 3 voting members; 1 may fail.", "m2 leads");
        slowWatchersSince = NOW - 6000;
        says(Kind.SLOW_WATCHER, "1 watcher is behind");
        m1.size = 900;
        says(Kind.NEAR_QUOTA, "akkadctl compaction");
        m3.heardAt = NOW - 42_000;
        says(Kind.MEMBER_GONE, "m3 last answered 42 s ago", "one more failure");
        m2.syncMicros = 250_000;
        says(Kind.SLOW_DISK, "m2 took up to 250 ms");
        elections.addAll(Collections.nCopies(3, new Situation.Election(NOW - 5000, 2, "a pause")));
        says(Kind.RESTLESS, "3 times", "on m1: a pause");
        m1.behind = 5000;
        says(Kind.BEHIND, "5,000 entries behind");
        m2.stuckSince = NOW - 4000;
        m2.durable = 9;
        says(Kind.STUCK, "The disk of m2");
        alarms.add(new Response.AlarmMember(3, Request.AlarmType.NOSPACE));
        says(Kind.NO_SPACE, "m3 raised", "alarm disarm");
        m1.leader = 0;
        leaderlessSince = NOW - 2000;
        says(Kind.NO_LEADER, "2 of the 3", "Others follow m2");
        m2.heardAt = NOW - 42_500;
        says(Kind.NO_MAJORITY, "m1 hears nobody", "look at the network of m1");
        alarms.add(new Response.AlarmMember(2, Request.AlarmType.CORRUPT));
        says(Kind.CORRUPT, "The data of m2 differ");
    }

    @Test
    void membersThatFellSilentOneByOneAreSuspectedThemselves() {
        m2.heardAt = NOW - 5000;
        m3.heardAt = NOW - 60_000;

        assertThat(says(Kind.NO_MAJORITY, "Start m2 and m3").since()).isEqualTo(m2.heardAt);
    }

    @Test
    void aMemberThatOthersReachIsNotSaidToBeStopped() {
        m2.heard = List.of(1L, 3L);
        m3.heardAt = NOW - 2000;
        says(Kind.MEMBER_GONE, "Start m3"); // m2 may not have noticed yet
        m3.heardAt = NOW - 60_000;
        says(Kind.MEMBER_GONE, "It still answers m2.", "fix the network from m1");
        m2.reportAge = 30_000;
        says(Kind.MEMBER_GONE, "Start m3");
    }

    @Test
    void aVerdictOnAPeerHoldsBetweenItsReports() {
        m2.syncMicros = 250_000;
        m2.reportAge = 16_000;
        says(Kind.SLOW_DISK, "m2 took");
        m2.reportAge = 30_000;
        says(Kind.HEALTHY, "3 of 3");
    }

    @Test
    void anElectionWithinItsTimeOutIsNoTrouble() {
        m1.leader = 0;
        leaderlessSince = NOW - 500;

        says(Kind.HEALTHY, "being elected");
    }

    @Test
    void aLearnerCountsForNoMajority() {
        m3.isVoter = false;
        says(Kind.HEALTHY, "2 of 2 voting members; none may fail.");
        m2.heardAt = NOW - 5000;
        says(Kind.NO_MAJORITY, "m1 hears only m3", "2 of the 2");
    }

    @Test
    void writesThatHangAreTracedToTheStepThatStands() {
        m2.stuckSince = NOW - 4000;
        m2.applied = 9;
        says(Kind.STUCK, "m2 does not apply");
        m2.committed = 9;
        says(Kind.STUCK, "Too few members confirm");
        m1.stuckSince = NOW - 4000;
        says(Kind.STUCK, "m1 gets none of the writes");
    }

    @Test
    void writesAreNotSaidToWorkWhileTheLeaderIsSilent() {
        m2.heardAt = NOW - 2000;

        says(Kind.MEMBER_GONE, "Writes wait for the election");
    }

    @Test
    void aLearnerThatKnowsNoVoterYetIsJudgedToo() {
        List.of(m1, m2, m3).forEach(member -> member.isVoter = false);
        m1.leader = 0;
        leaderlessSince = NOW - 2000;

        says(Kind.NO_LEADER, "knows no leader");
    }
}
