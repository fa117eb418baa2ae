package dev.akkad.tools.kubernetes;

import static dev.akkad.tools.kubernetes.Examples.OTHER;
import static dev.akkad.tools.kubernetes.Examples.OURS;
import static dev.akkad.tools.kubernetes.Examples.at;
import static dev.akkad.tools.kubernetes.Examples.backup;
import static dev.akkad.tools.kubernetes.Examples.bootstrap;
import static dev.akkad.tools.kubernetes.Examples.data;
import static dev.akkad.tools.kubernetes.Examples.pod;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReconcilerTest {

    private static final ClusterView SILENT = new ClusterView.Silent("no connection");

    private final ClusterState state = new ClusterState(Map.of(), "uid");
    private final Map<String, Pod> pods = new TreeMap<>();
    private Instant now = Instant.parse("2027-01-05T10:00:00Z");
    private int voters = 3;
    private int replicas;
    private int uids;
    private final Map<String, String> reports = new TreeMap<>();
    private BackupView backup = BackupView.NONE;

    private Reconciler.Step next(ClusterView view) {
        return new Reconciler(
                        state,
                        new Volumes(
                                "shop",
                                new Scale("a", voters, replicas),
                                List.copyOf(pods.values()),
                                Report.allIn(reports)),
                        () -> backup,
                        now)
                .next(view);
    }

    private static ClusterView serving(String... voters) {
        return servingAt(10, voters);
    }

    private static ClusterView servingAt(long revision, String... voters) {
        return new ClusterView.Serving(
                at(OURS, revision),
                Stream.of(voters)
                        .map(pod -> new ClusterView.Member(pod.hashCode(), pod, true))
                        .toList());
    }

    private Pod start(String name, boolean isReady) {
        pods.put(name, pod(name, "uid" + uids++, isReady ? Pod.Phase.READY : Pod.Phase.PREPARING));
        return pods.get(name);
    }

    private void startEmpty(String... names) {
        Stream.of(names).forEach(name -> report(start(name, false), Report.Attempt.NONE));
    }

    private void report(Pod pod, Report.Attempt attempt, DataDirectory... directories) {
        new Report(pod.uid(), true, List.of(directories), "", Report.NOT_BEHIND, attempt).writeTo(reports, pod.name());
    }

    private Reconciler.Step run(String... names) {
        Stream.of(names).forEach(name -> start(name, true));
        return next(serving(names));
    }

    private Optional<Bootstrap.Source> requested() {
        return state.bootstrap().map(Bootstrap::source);
    }

    @Test
    void aClusterIsFoundedOnlyWhenEveryPodHasSaidThatItIsEmpty() {
        startEmpty("a-0", "a-1");
        start("a-2", false);
        assertThat(next(SILENT).status()).endsWith("waiting for a-2");
        assertThat(requested()).isEmpty();

        startEmpty("a-2");
        next(SILENT);

        assertThat(requested()).contains(Bootstrap.Source.EMPTY);
        assertThat(state.stopping()).contains(List.of());
    }

    @Test
    void aClusterThatHasRunIsRestoredAndNotFounded() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0", "a-1", "a-2");

        next(SILENT);

        assertThat(requested()).contains(Bootstrap.Source.BACKUP);
    }

    @Test
    void theReportOfAnEarlierPodCountsForNothing() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0", "a-1", "a-2");
        start("a-2", false);

        assertThat(next(SILENT).status()).contains("without data: a-0, a-1;");
        assertThat(requested()).isEmpty();
    }

    @Test
    void aMemberWithoutAPodMayStillHaveItsData() {
        run("a-0", "a-1", "a-2");
        voters = 1;
        pods.clear();
        startEmpty("a-0");

        assertThat(next(SILENT).status()).contains("scale up again for the members a-1, a-2");
        assertThat(requested()).isEmpty();
    }

    @Test
    void aReplicaWithDataKeepsTheClusterWaiting() {
        replicas = 1;
        run("a-0", "a-1", "a-2", "a-replica-0");
        startEmpty("a-0", "a-1", "a-2");

        next(SILENT);

        assertThat(requested()).isEmpty();
    }

    @Test
    void aFounderThatKeepsFailingGetsANewPodAndItsReasonStays() {
        aClusterThatHasRunIsRestoredAndNotFounded();
        report(
                pods.get("a-0"),
                new Report.Attempt(state.bootstrap().orElseThrow().incarnation(), "the key is wrong"));
        assertThat(next(SILENT).restart()).isEmpty();

        now = now.plus(Reconciler.FOUNDER_PATIENCE);
        assertThat(next(SILENT).restart()).containsExactly(pods.get("a-0"));

        start("a-0", false);
        assertThat(next(SILENT).restart()).isEmpty();
        assertThat(state.status()).contains("but the key is wrong");
    }

    @Test
    void aClusterThatRefusesTheControllerStillReplacesAVolumeAndCountsAsRun() {
        start("a-0", true);
        startEmpty("a-1");

        next(new ClusterView.Refusing("user name is empty"));

        assertThat(state.isAdmitted("a-1", pods.get("a-1").uid())).isTrue();
        startEmpty("a-0", "a-1", "a-2");
        next(SILENT);
        assertThat(requested()).contains(Bootstrap.Source.BACKUP);
    }

    @Test
    void membersThatStayReadyAreNotSaidToLackAMajority() {
        run("a-0", "a-1", "a-2");
        next(SILENT);
        now = now.plus(ClusterState.UNSEEN_MAX);

        assertThat(next(SILENT).status()).isEqualTo("the controller cannot read the cluster: no connection");
        assertThat(state.hasServedUnseen()).isTrue();

        next(serving("a-0", "a-1", "a-2"));
        assertThat(state.hasServedUnseen()).isFalse();
    }

    @Test
    void anEmptyPodJoinsOnlyAClusterThatServesAndIsAskedAgainIfThatIsLost() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0");
        Pod joiner = pods.get("a-0");
        next(SILENT);
        assertThat(state.isAdmitted("a-0", joiner.uid())).isFalse();

        next(serving("a-0", "a-1", "a-2"));
        assertThat(state.isAdmitted("a-0", joiner.uid())).isTrue();
        assertThat(next(SILENT).restart()).as("an election is no reason").isEmpty();

        startEmpty("a-1", "a-2");
        assertThat(next(SILENT).restart()).containsExactly(joiner);
        assertThat(requested()).isEmpty();
    }

    @Test
    void onlyMembersThatAreScaledAwayAreRemoved() {
        String[] five = {"a-0", "a-1", "a-2", "a-3", "a-4"};
        voters = 5;
        run(five);
        pods.remove("a-4");
        assertThat(next(serving(five)).remove()).isEmpty();
        voters = 0;
        assertThat(next(serving(five)).remove()).isEmpty();

        voters = 3;
        assertThat(next(serving(five)).remove()).map(ClusterView.Member::pod).contains("a-4");
        assertThat(next(serving("a-0", "a-1", "a-2", "elsewhere")).remove()).isEmpty();
        assertThat(state.data()).containsEntry("removed.a-4", Long.toHexString("a-4".hashCode()));
        assertThat(state.data()).doesNotContainKey("removed.a-2");
    }

    @Test
    void aPodWhoseMemberWasRemovedUnderItIsStartedAnew() {
        run("a-0", "a-1", "a-2");
        pods.put("a-2", new Pod("a-2", "old", Pod.Phase.EXITED, false, true, false));

        assertThat(next(serving("a-0", "a-1", "a-2")).restart()).isEmpty();
        assertThat(next(serving("a-0", "a-1")).restart()).containsExactly(pods.get("a-2"));
    }

    @Test
    void theLackOfFaultToleranceIsAWarning() {
        assertThat(run("a-0", "a-1", "a-2").condition().isWarning).isFalse();
        start("a-1", false);

        Reconciler.Step step = next(serving("a-0", "a-1", "a-2"));

        assertThat(step.condition().isWarning).isTrue();
        assertThat(state.status()).isEqualTo("2 of 3 voters are ready, so one more failure loses the majority");
    }

    @Test
    void aFounderBeginsOnlyWhenEveryPodFromBeforeTheBootstrapIsGone() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0");
        state.request(bootstrap("a-2", Bootstrap.Source.SURVIVOR), List.of());
        assertThat(next(SILENT).restart()).extracting(Pod::name).containsExactly("a-1", "a-2");

        start("a-2", false);
        assertThat(next(SILENT).restart()).extracting(Pod::name).containsExactly("a-1");
        assertThat(state.stopping()).contains(List.of(pods.get("a-1").uid()));

        pods.remove("a-1");
        assertThat(next(SILENT).restart()).isEmpty();
        assertThat(state.stopping()).contains(List.of());
    }

    @Test
    void theSettledRevisionIsAnIntervalOldAndAnIdleClusterWritesNothing() {
        for (long revision : List.of(10, 20, 30)) {
            now = now.plus(ClusterState.SAMPLE_INTERVAL);
            next(servingAt(revision, "a-0"));
            next(servingAt(revision + 5, "a-0"));
        }
        assertThat(state.settledRevision()).isEqualTo(20);

        now = now.plus(ClusterState.SAMPLE_INTERVAL);
        next(servingAt(30, "a-0"));
        Map<String, String> idle = state.data();
        now = now.plus(ClusterState.SAMPLE_INTERVAL);
        next(servingAt(30, "a-0"));

        assertThat(state.data()).isEqualTo(idle);
    }

    @Test
    void oneSlowAnswerSuggestsNoRecovery() {
        run("a-0", "a-1", "a-2");

        assertThat(next(SILENT).status()).doesNotContain("recover");
    }

    @Test
    void forgedReportsOfRunningMembersRequestNothing() {
        run("a-0", "a-1", "a-2");
        pods.replaceAll((name, pod) -> pod(name, pod.uid(), Pod.Phase.RUNNING));
        pods.values().forEach(pod -> report(pod, Report.Attempt.NONE));
        reports.put("volume.a-9", "{");

        assertThat(next(SILENT).restart()).isEmpty();
        assertThat(requested()).isEmpty();
    }

    @Test
    void onlyABootstrapToReplaceStopsAServingCluster() {
        state.request(bootstrap("a-0", Bootstrap.Source.EMPTY), List.of());
        assertThat(run("a-0", "a-1", "a-2").restart()).isEmpty();
        assertThat(requested()).isEmpty();

        state.request(
                new Bootstrap(50, "a-0", Bootstrap.Source.BACKUP, false, 0, 5, DataDirectory.IN_PLACE, true, false),
                List.of());
        assertThat(run("a-0", "a-1", "a-2").restart()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "data.before-1, 0x11, 10, true",
        "data.removed, 0x11, 9, true",
        "data.before-1, 0x11, 11, false",
        "data.before-1, 0x22, 2, false",
        "data.before-1, 0, 0, false",
        "data, 0x11, 9, false"
    })
    void theBackupIsRestoredUnaskedOnlyIfNoDataAreNewerOrForeign(
            String directory, long history, long revision, boolean isRequested) {
        aClusterThatHasRunIsRestoredAndNotFounded();
        backup = backup(at(OURS, 10));
        report(start("a-2", false), Report.Attempt.NONE, data(directory, at(history, revision)));

        next(SILENT);

        assertThat(requested().isPresent()).isEqualTo(isRequested);
    }

    @Test
    void dataThatAnOperatorHasDecidedAgainstNoLongerCount() {
        DataDirectory foreign = data("data.before-50", at(OTHER, 99));
        state.request(bootstrap("a-0", Bootstrap.Source.EMPTY), List.of(foreign));
        state.completeBootstrap(state.bootstrap().orElseThrow(), "seed", now);
        run("a-0", "a-1", "a-2");
        startEmpty("a-0", "a-1");
        report(start("a-2", false), Report.Attempt.NONE, foreign);

        next(SILENT);

        assertThat(requested()).contains(Bootstrap.Source.BACKUP);
    }

    @Test
    void aRestoreThatNobodyAskedForBeginsOnlyWhileEveryVolumeIsKnownToBeEmpty() {
        aClusterThatHasRunIsRestoredAndNotFounded();
        long incarnation = state.bootstrap().orElseThrow().incarnation();
        report(pods.get("a-0"), new Report.Attempt(incarnation, ""));
        start("a-2", false);
        assertThat(next(SILENT).status()).endsWith("waiting for a-2");

        startEmpty("a-2");
        next(SILENT);
        assertThat(state.incarnation()).isEqualTo(incarnation);

        next(SILENT);
        assertThat(requested())
                .as("the founder has not reported its new data yet")
                .isEmpty();
    }

    @Test
    void aWithdrawnBootstrapIsNotRequestedAgain() throws Exception {
        aClusterThatHasRunIsRestoredAndNotFounded();

        Decisions.withdrawFrom(state);

        assertThat(next(SILENT).condition()).isEqualTo(Reconciler.Condition.WAITING);
        assertThat(requested()).isEmpty();
    }

    @Test
    void aForcingThatMayHaveBegunCannotBeWithdrawnEvenThroughAnotherBootstrap() {
        state.request(bootstrap("a-0", Bootstrap.Source.SURVIVOR), List.of());
        next(SILENT);
        report(start("a-0", false), Report.Attempt.NONE, data("data", at(OURS, 10)));
        next(SILENT);
        state.request(bootstrap("a-1", Bootstrap.Source.BACKUP), List.of());

        assertThatThrownBy(() -> Decisions.withdrawFrom(state)).hasMessageContaining("a-0 may have been forced");
    }

    @Test
    void aRevisionThatFallsIsAWarningAndIsNotRecorded() {
        run("a-0", "a-1", "a-2");
        now = now.plus(ClusterState.SAMPLE_INTERVAL);

        assertThat(next(servingAt(4, "a-0", "a-1", "a-2")).status()).contains("has gone back from 10");
        assertThat(state.latestRevision()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"9, the backup has more", "0, no readable data"})
    void aSurvivorIsComparedAgainBeforeItIsForced(long revision, String problem) {
        backup = backup(at(OURS, 10));
        state.request(bootstrap("a-0", Bootstrap.Source.SURVIVOR), List.of());
        next(SILENT);
        report(start("a-0", false), Report.Attempt.NONE, data("data", at(OURS, revision)));

        assertThat(next(SILENT).status()).contains(problem, " -n shop ");
        assertThat(state.forcing()).isEmpty();
    }
}
