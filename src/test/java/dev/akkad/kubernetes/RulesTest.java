package dev.akkad.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RulesTest {
    private static final long HISTORY = 0x77;
    private static final ClusterView SILENT = new ClusterView.Silent("no connection");

    private final ClusterState state = new ClusterState(Map.of());
    private final Map<String, Pod> pods = new TreeMap<>();
    private Instant now = Instant.parse("2027-01-05T10:00:00Z");
    private int voters = 3;
    private int replicas;
    private int uids;

    private Rules.Step next(ClusterView view) {
        return new Rules(state, new Scale("a", voters, replicas), List.copyOf(pods.values()), now).next(view);
    }

    private static ClusterView serving(String... voters) {
        return servingAt(10, voters);
    }

    private static ClusterView servingAt(long revision, String... voters) {
        return new ClusterView.Serving(
                HISTORY,
                revision,
                Stream.of(voters)
                        .map(pod -> new ClusterView.Member(pod.hashCode(), pod, true))
                        .toList());
    }

    private Pod start(String name, boolean isReady) {
        pods.put(name, new Pod(name, "uid" + uids++, false, !isReady, isReady, isReady, false));
        return pods.get(name);
    }

    private void startEmpty(String... names) {
        Stream.of(names)
                .forEach(name -> state.reportEmpty(name, start(name, false).uid()));
    }

    private Rules.Step run(String... names) {
        Stream.of(names).forEach(name -> start(name, true));
        return next(serving(names));
    }

    private Optional<Order.Source> ordered() {
        return state.order().map(Order::source);
    }

    @Test
    void aClusterIsFoundedOnlyWhenEveryPodHasSaidThatItIsEmpty() {
        startEmpty("a-0", "a-1");
        start("a-2", false);
        assertThat(next(SILENT).status()).endsWith("waiting for a-2");
        assertThat(ordered()).isEmpty();

        startEmpty("a-2");
        next(SILENT);

        assertThat(ordered()).contains(Order.Source.EMPTY);
        assertThat(state.stopping()).contains(List.of());
    }

    @Test
    void aClusterThatHasRunIsRestoredAndNotFounded() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0", "a-1", "a-2");

        next(SILENT);

        assertThat(ordered()).contains(Order.Source.BACKUP);
    }

    @Test
    void theReportOfAnEarlierPodCountsForNothing() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0", "a-1", "a-2");
        start("a-2", false);

        assertThat(next(SILENT).status()).contains("without data: a-0, a-1;");
        assertThat(ordered()).isEmpty();
    }

    @Test
    void aMemberWithoutAPodMayStillHaveItsData() {
        run("a-0", "a-1", "a-2");
        voters = 1;
        pods.clear();
        startEmpty("a-0");

        assertThat(next(SILENT).status()).contains("scale up again for the members a-1, a-2");
        assertThat(ordered()).isEmpty();
    }

    @Test
    void aReplicaWithDataKeepsTheClusterWaiting() {
        replicas = 1;
        run("a-0", "a-1", "a-2", "a-replica-0");
        startEmpty("a-0", "a-1", "a-2");

        next(SILENT);

        assertThat(ordered()).isEmpty();
    }

    @Test
    void aSeedThatKeepsFailingGetsANewPodAndItsReasonStays() {
        aClusterThatHasRunIsRestoredAndNotFounded();
        state.setProblem("the key is wrong", pods.get("a-0").uid(), now);
        assertThat(next(SILENT).restart()).isEmpty();

        now = now.plus(Rules.SEED_PATIENCE);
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
        assertThat(ordered()).contains(Order.Source.BACKUP);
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
        assertThat(ordered()).isEmpty();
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
        assertThat(state.removedMember("a-4")).isEqualTo("a-4".hashCode());
        assertThat(state.removedMember("a-2")).isZero();
    }

    @Test
    void aPodWhoseMemberWasRemovedUnderItIsStartedAnew() {
        run("a-0", "a-1", "a-2");
        pods.put("a-2", new Pod("a-2", "old", false, false, false, false, true));

        assertThat(next(serving("a-0", "a-1", "a-2")).restart()).isEmpty();
        assertThat(next(serving("a-0", "a-1")).restart()).containsExactly(pods.get("a-2"));
    }

    @Test
    void theLackOfFaultToleranceIsAWarning() {
        assertThat(run("a-0", "a-1", "a-2").condition().isWarning).isFalse();
        start("a-1", false);

        Rules.Step step = next(serving("a-0", "a-1", "a-2"));

        assertThat(step.condition().isWarning).isTrue();
        assertThat(state.status()).isEqualTo("2 of 3 voters are ready, so one more failure loses the majority");
    }

    @Test
    void aSeedBeginsOnlyWhenEveryPodFromBeforeTheOrderIsGone() {
        run("a-0", "a-1", "a-2");
        startEmpty("a-0");
        state.place(new Order(5, "a-2", Order.Source.SURVIVOR, false, 0, 0));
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
}
