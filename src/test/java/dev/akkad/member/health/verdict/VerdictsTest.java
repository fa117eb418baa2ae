package dev.akkad.member.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.raft.WitnessState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A healthy cluster of three as m1 sees it, with one thing after the other going wrong. */
final class VerdictsTest {
    private static final long NOW = Seen.NOW;

    private final Seen m1 = new Seen(1);
    private final Seen m2 = new Seen(2);
    private final Seen m3 = new Seen(3);
    private final List<Response.AlarmMember> alarms = new ArrayList<>();
    private final List<ClusterView.Election> elections = new ArrayList<>();
    private StandbyState.Mode mode = StandbyState.Mode.SERVING;
    private LastBackup backup = LastBackup.NONE;
    private Optional<Duration> firstBackupWithin = Optional.empty();
    private Lineage lineage = Lineage.of(0xa1, 0);
    private boolean hasAutopilot;
    private boolean isPaused;
    private final SortedMap<Long, Long> otherHistories = new TreeMap<>();
    private long compactRevision;
    private Takers takers = Takers.NONE;

    private List<Finding> findings() {
        return Verdicts.of(new ClusterView(
                NOW,
                1000,
                m1.memberView(),
                List.of(m2.memberView(), m3.memberView()),
                alarms,
                elections,
                mode,
                compactRevision,
                BackupState.of(backup, firstBackupWithin, lineage, NOW),
                hasAutopilot,
                isPaused,
                lineage,
                otherHistories,
                WitnessState.NONE,
                Optional.empty(),
                takers));
    }

    private Finding says(Kind kind, String... phrases) {
        Finding worst = findings().get(0);
        assertThat(worst.kind()).isEqualTo(kind);
        assertThat(worst.headline() + worst.because() + worst.advice()).contains(phrases);
        return worst;
    }

    private List<String> commands() {
        return findings().get(0).advice().stream()
                .flatMap(advice -> advice.commands().stream())
                .map(command -> command.line(List.of("here")).replace("ETCDCTL_ENDPOINTS=", ""))
                .toList();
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
    void allThatHoldsIsListedWithTheWorstFirst() {
        says(Kind.HEALTHY, "3 of 3 voting members; tolerates 1 failure.", "m2 is the leader");
        m2.slowWatchers = 1;
        m2.slowWatchersMillis = 6000;
        says(Kind.SLOW_WATCHER, "1 watcher is behind on m2");
        m2.sizeBytes = 900;
        assertThat(commands()).containsExactly("here akkadctl defrag --cluster");
        m2.inUseBytes = 900;
        says(Kind.NEAR_QUOTA, "compaction 10");
        m2.syncMicros = 250_000;
        says(Kind.SLOW_DISK, "m2 took up to 250 ms");
        assertThat(commands()).containsExactly("http://m2 akkadctl move-leader 1");
        m2.elections = 3;
        elections.add(new ClusterView.Election(NOW - 5000, 2, "a pause"));
        says(Kind.RESTLESS, "3 times", "on m1: a pause");
        m1.behind = 5000;
        says(Kind.BEHIND, "5,000 entries behind");
        m3.heardAt = NOW - 42_000;
        says(Kind.MEMBER_GONE, "m3 last answered 42 s ago", "one more failure");
        assertThat(findings())
                .extracting(Finding::kind)
                .containsExactly(
                        Kind.MEMBER_GONE,
                        Kind.BEHIND,
                        Kind.RESTLESS,
                        Kind.SLOW_DISK,
                        Kind.NEAR_QUOTA,
                        Kind.SLOW_WATCHER);
        m2.stuckMillis = 4000;
        m2.durable = 9;
        says(Kind.STUCK, "The disk of m2");
        alarms.add(new Response.AlarmMember(3, Request.AlarmType.NOSPACE));
        says(Kind.NO_SPACE, "m3 raised", "alarm disarm");
        m1.leader = 0;
        m1.leaderlessMillis = 2000;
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
        m3.heardAt = NOW - 2000;
        says(Kind.MEMBER_GONE, "Start m3"); // m2 may not have noticed yet
        m3.heardAt = NOW - 60_000;
        says(Kind.MEMBER_GONE, "It still answers m2.", "fix the network from m1");
        assertThat(commands()).isEmpty();
        m2.reportAge = 30_000;
        says(Kind.MEMBER_GONE, "Start m3");
    }

    @Test
    void aVerdictOnAPeerHoldsBetweenItsReports() {
        m2.syncMicros = 250_000;
        m2.reportAge = 16_000;
        says(Kind.SLOW_DISK, "m2 took");
        m2.reportAge = 30_000;
        says(Kind.NOT_JUDGED, "m2 answers pings, but has sent no current report");
    }

    @Test
    void aRefusedReleaseIsNamedAndNotToBeReplaced() {
        m3.heardAt = 0;
        m3.isTooOld = true;

        says(Kind.MEMBER_GONE, "m3 runs a release before 0.3.0", "Take every member to 0.3.0 first");
        assertThat(commands()).isEmpty();
    }

    @Test
    void anElectionWithinItsTimeOutIsNoTrouble() {
        m1.leader = 0;
        m1.leaderlessMillis = 500;
        says(Kind.HEALTHY, "being elected");
    }

    @Test
    void aLearnerCountsForNoMajority() {
        m3.isVoter = false;
        says(Kind.HEALTHY, "2 of 2 voting members; tolerates no failure.");
        m2.heardAt = NOW - 5000;
        says(Kind.NO_MAJORITY, "m1 hears only m3", "2 of the 2");
    }

    @Test
    void aMemberThatStillJoinsIsNotHealthy() {
        hasAutopilot = true;
        m3.role = "learner";
        says(Kind.NOT_SERVING, "m3 takes no writes", "until autopilot promotes it");
        m3.replica = true;
        says(Kind.HEALTHY, "m2 is the leader");
    }

    @Test
    void writesThatHangAreTracedToTheStepThatStands() {
        m2.stuckMillis = 4000;
        m2.applied = 9;
        says(Kind.STUCK, "m2 does not apply");
        m2.committed = 9;
        says(Kind.STUCK, "Too few members confirm");
        m1.stuckMillis = 4000;
        says(Kind.STUCK, "m1 takes no new entries");
    }

    @Test
    void nobodyIsToBeRestartedForARequestThatAllAreApplying() {
        for (Seen member : List.of(m1, m2, m3)) {
            member.stuckMillis = 4000;
            member.applied = 9;
        }

        Finding finding = says(Kind.STUCK, "All voters are still applying", "A restart would only begin it again");

        assertThat(findings()).containsExactly(finding);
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
        m1.leaderlessMillis = 2000;
        says(Kind.NO_LEADER, "knows no leader");
    }

    @Test
    void adviceOnSpaceFollowsWhatTakesIt() {
        alarms.add(new Response.AlarmMember(1, Request.AlarmType.NOSPACE));
        m1.sizeBytes = 1000;
        m1.inUseBytes = 1000;
        m1.liveBytes = 950;
        says(Kind.NO_SPACE, "Delete keys", "--quota-backend-bytes");
        assertThat(commands()).isEmpty();

        m1.liveBytes = 810;
        says(Kind.NO_SPACE, "delete keys", "compaction 10", "alarm disarm");

        m1.liveBytes = 50;
        says(Kind.NO_SPACE, "History: 950 bytes (95 %)", "--auto-compaction-retention");
        assertThat(commands())
                .containsExactly(
                        "here akkadctl compaction 10", "here akkadctl defrag --cluster", "here akkadctl alarm disarm");

        compactRevision = 10;
        m1.inUseBytes = 50;
        m1.isVoter = false;
        assertThat(commands())
                .containsExactly("http://m2,http://m3 akkadctl defrag", "http://m2,http://m3 akkadctl alarm disarm");

        m1.sizeBytes = 50;
        m1.isVoter = true;
        assertThat(commands()).containsExactly("here akkadctl alarm disarm");
    }

    @Test
    void adviceOnSpaceEndsNoCorruptionAlarmAndCompactsForNoReplica() {
        m3.replica = true;
        m3.sizeBytes = 900;
        m3.inUseBytes = 900;
        m3.isVoter = false;
        says(Kind.NEAR_QUOTA, "Give m3 the voters' --quota-backend-bytes");
        assertThat(commands()).isEmpty();

        alarms.add(new Response.AlarmMember(1, Request.AlarmType.NOSPACE));
        alarms.add(new Response.AlarmMember(2, Request.AlarmType.CORRUPT));
        assertThat(findings().get(1).advice())
                .isNotEmpty()
                .allMatch(advice -> advice.commands().isEmpty());
    }

    @Test
    void noCommandGoesToAMemberThatTheAdviceStops() {
        alarms.add(new Response.AlarmMember(1, Request.AlarmType.CORRUPT));
        assertThat(commands())
                .containsExactly(
                        "http://m2,http://m3 akkadctl member replace 1", "http://m2,http://m3 akkadctl alarm disarm");
    }

    @Test
    void anEndpointIsQuotedForTheShell() {
        assertThat(new Finding.Command("defrag", List.of("http://[::1]:2379")).line(List.of()))
                .isEqualTo("ETCDCTL_ENDPOINTS='http://[::1]:2379' akkadctl defrag");
    }

    @Test
    void aCertificateIsAnnouncedAndLaterExplainsASilence() {
        m3.peerCertificateExpiry = NOW + TimeUnit.DAYS.toMillis(9);
        says(Kind.CERTIFICATE_EXPIRING, "peer port of m3 expires in 9 days");
        m3.peerCertificateExpiry = NOW - 9000;
        m3.heardAt = NOW - 5000;
        says(Kind.CERTIFICATE_EXPIRED, "expired 9 s ago");
        m3.isVoter = false;
        says(Kind.LEARNER_GONE, "m3");
    }

    @Test
    void aBackupIsStaleAfterTheTimeThatItNamed() {
        backup = new LastBackup(NOW - 600_000, 600_000);
        says(Kind.HEALTHY, "backup is 10 min old");
        backup = new LastBackup(NOW - 600_001, 600_000);
        says(Kind.STALE_BACKUP, "backup forget");
        backup = new LastBackup(NOW + 600_001, 600_000);
        says(Kind.STALE_BACKUP, "in the future");
    }

    @Test
    void aNamedBackupIsMissingFifteenMinutesAfterTheFoundingUnlessItIsForgotten() {
        firstBackupWithin = Optional.of(Duration.ofMinutes(15));
        lineage = Lineage.FOUNDED;
        says(Kind.HEALTHY, "none has reported yet");
        lineage = Lineage.FOUNDED.named(0xa1, NOW - 899_999);
        says(Kind.HEALTHY, "none has reported yet");
        lineage = Lineage.FOUNDED.named(0xa1, NOW + 900_000);
        says(Kind.MISSING_BACKUP, "No backup has reported");
        lineage = Lineage.FOUNDED.named(0xa1, NOW - 900_000);
        says(Kind.MISSING_BACKUP, "akkad-backup", "backup forget");
        backup = new LastBackup(NOW, 600_000);
        says(Kind.HEALTHY, "The last reported backup");
        backup = new LastBackup(NOW - 1, 0);
        assertThat(says(Kind.HEALTHY, "is the leader").because()).noneMatch(line -> line.contains("backup"));
    }

    @Test
    void aNamedBackupIsMissingSoonerIfItsFileSaysSo() {
        firstBackupWithin = Optional.of(Duration.ofSeconds(30));
        lineage = Lineage.FOUNDED.named(0xa1, NOW - 29_999);
        says(Kind.HEALTHY, "none has reported yet");
        lineage = Lineage.FOUNDED.named(0xa1, NOW - 30_000);
        says(Kind.MISSING_BACKUP, "No backup has reported");
    }

    @Test
    void whatHoldsUpAutopilotIsAFinding() {
        isPaused = true;
        says(Kind.AUTOPILOT_PAUSED, "autopilot resume");
        m3.lacksJoinCredentials = true;
        says(Kind.NO_JOIN_CREDENTIALS, "m3", "--autopilot-secret-file", "--peer-client-cert-auth");
        m2.filesAside = true;
        says(Kind.FILES_ASIDE, "m2 holds member.damaged");
        m2.autopilotWait = "m4 asks to join: no room";
        m2.autopilotWaitMillis = 20_000;
        says(Kind.FILES_ASIDE, "cannot rebuild it again");
        m2.autopilotWaitMillis = 30_000;
        says(Kind.AUTOPILOT_WAITS, "On m2: m4 asks to join: no room.");
        otherHistories.put(3L, 0xb2L);
        says(Kind.OTHER_HISTORY, "m1 has history a1", "m3 has history b2");
    }

    @Test
    void aFullDiskIsFreedByWhatTakesItsSpace() {
        m1.diskFull = true;
        m1.quotaBytes = 1 << 30;
        m1.sizeBytes = 1000;
        assertThat(commands()).as("another program").isEmpty();

        m1.sizeBytes = 90 << 20;
        m1.inUseBytes = 90 << 20;
        m1.liveBytes = 90 << 20;
        says(Kind.NO_SPACE, "Or delete keys");

        m1.liveBytes = 0;
        assertThat(commands()).containsExactly("here akkadctl compaction 10", "here akkadctl defrag --cluster");
    }

    @Test
    void aMemberThatRefusesForTheSakeOfASmallerHeapIsNamed() {
        long limit = new HeapPlan(64 << 20).limitBytes();
        m1.enforcesHeap = true;
        m1.heapBytes = 256 << 20;
        m1.heapDataBytes = limit / 2;
        m2.heapBytes = 64 << 20;
        m2.heapDataBytes = limit / 10;
        says(Kind.HEALTHY, "3 of 3");

        m1.heapDataBytes = limit;
        says(Kind.HEAP_FULL, "m1 refuses puts", "heap of m2", "Restart m2 with -Xmx");

        m2.heapDataBytes = limit;
        assertThat(findings()).containsExactly(says(Kind.HEAP_FULL, "The heap of m2 is full"));

        m2.heapDataBytes = limit / 10;
        m2.isVoter = false;
        says(Kind.HEALTHY, "m2 is the leader");
    }

    @Test
    void aFillingHeapNamesTheOptionThatWouldDo() {
        long limit = new HeapPlan(256 << 20).limitBytes();
        m1.enforcesHeap = true;
        m2.heapBytes = 256 << 20;
        m2.heapDataBytes = limit / 4 * 3;
        says(Kind.HEALTHY, "3 of 3");
        m2.heapDataBytes = limit / 10 * 9;
        says(Kind.HEAP_NEARLY_FULL, "The heap of m2", "puts when the data reach", "Restart m2 with -Xmx384m");
        m2.heapDataBytes = limit - 1000;
        assertThat(commands()).isEmpty();
        m1.inUseBytes = limit;
        says(Kind.HEAP_FULL, "Puts are refused", "compaction 10");
        compactRevision = 10;
        says(Kind.HEAP_FULL, "put any small key, and ask again");

        m1.enforcesHeap = false;
        says(Kind.HEAP_NEARLY_FULL, "No write is refused");
        m1.enforcesHeap = true;
        m2.isVoter = false;
        says(Kind.HEAP_NEARLY_FULL, "No write is refused");
    }

    @Test
    void leasesThatFillTheHeapAreNamedInPlaceOfTheKeys() {
        long limit = new HeapPlan(64 << 20).limitBytes();
        m1.enforcesHeap = true;
        m1.heapBytes = 64 << 20;
        m1.heapDataBytes = limit / 100 * 85;
        takers = new Takers(List.of(), 20_000, limit / 100 * 84, Optional.of(new Leases.Owner("batch", 19_000)));

        Finding finding = says(Kind.HEAP_NEARLY_FULL, "20,000 leases take", "the client batch holds 19,000 leases");
        assertThat(commands()).containsExactly("here akkadctl lease owners");
        assertThat(finding.advice().toString()).doesNotContain("delete keys");
    }

    @Test
    void loginsThatWaitAreNamed() {
        m2.loginWaitMillis = 4000;
        says(Kind.HEALTHY, "3 of 3");
        m2.loginWaitMillis = 7000;
        says(Kind.LOGINS_WAIT, "The oldest at m2 has waited 7 s");
    }

    @Test
    void aFullBudgetIsNamedWithItsHolder() {
        m2.fullBudget = "watches take 20 MiB of 20 MiB. The client 10.0.0.7 holds the most";

        says(Kind.BUDGET_FULL, "the heap of m2", "On m2, watches take 20 MiB", "10.0.0.7");
    }
}
