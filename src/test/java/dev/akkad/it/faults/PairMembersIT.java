package dev.akkad.it.faults;

import static dev.akkad.it.cluster.PairStates.LIMIT;
import static dev.akkad.it.cluster.PairStates.awaitHealthy;
import static dev.akkad.it.cluster.PairStates.awaitLog;
import static dev.akkad.it.cluster.PairStates.awaitState;
import static dev.akkad.it.cluster.PairStates.witnessFlag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.Refusals;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pair's members are replaced, added and removed. */
@Group.PairOperations
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class PairMembersIT {
    private static final String QUICK = "--election-timeout=500";

    private final TestCluster cluster = TestCluster.create(2, QUICK);
    private final ClusterMember first = cluster.member(0);
    private final ClusterMember second = cluster.member(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void start(String... flags) throws IOException {
        for (ClusterMember member : cluster.members()) {
            member.flags(witnessFlag(cluster)).flags(flags);
        }
        awaitHealthy(cluster.started());
        repeat(first, "put k kept");
    }

    private static Shell.Result ctl(ClusterMember member, String line) {
        return Tools.akkadctl(member.endpoint(), (Object[]) (line + " --command-timeout=1m").split(" ", -1));
    }

    /** A change of members needs five seconds of health, and a promotion a learner that has caught up. */
    private static void repeat(ClusterMember member, String line) {
        Eventually.holds(line, LIMIT, () -> ctl(member, line).exit() == 0);
    }

    private static void failOver(ClusterMember lost, ClusterMember survivor) {
        lost.kill();
        awaitState(survivor, "one copy");
        repeat(survivor, "put alone " + survivor.name());
        assertThat(ctl(survivor, "get k").ok()).contains("kept");
    }

    @Test
    void autopilotReplacesAWipedMemberAndThenADamagedOne() throws IOException {
        start("--autopilot");

        AutopilotIT.wipe(second);
        cluster.launch(1);
        awaitHealthy(cluster);
        failOver(first, second);
        try (Stream<Path> files = Files.walk(new DataDirLayout(first.dataDirectory()).journal())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "damaged");
            }
        }
        cluster.launch(0);

        awaitHealthy(cluster);
        assertThat(first.dataDirectory().resolve("member.damaged")).exists();
        failOver(second, first);
    }

    @Test
    void aWipedMembersAdviceAndMemberReplaceEachRestoreThePair() throws IOException {
        start();
        failOver(second, first);
        FileTree.delete(second.dataDirectory());
        cluster.launch(1);
        assertThat(second.awaitEnd(LIMIT)).isNotZero();
        List<String> advice = Pattern.compile("akkadctl --endpoints=\\S+ ([^\"]+)")
                .matcher(second.log())
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(advice).hasSize(3);
        advice.subList(0, 2).forEach(line -> ctl(first, line).ok());
        cluster.members().forEach(member -> member.flags("--initial-cluster-state=existing"));
        cluster.start(1);
        repeat(first, advice.get(2));
        awaitHealthy(cluster);

        failOver(first, second);
        FileTree.delete(first.dataDirectory());
        RunningCommand replace = new RunningCommand(
                second.endpoint(),
                "member",
                "replace",
                "m1",
                "--state-file",
                cluster.directory().resolve("state"));
        replace.awaitOutput("to start with an empty data directory");
        cluster.start(0);
        assertThat(replace.awaitExit()).as(replace::output).isZero();
        awaitHealthy(cluster);
        failOver(second, first);
    }

    @Test
    void aWipedSurvivorJoinsTheStaleMemberOnlyOnceThatIsForced() throws IOException {
        start("--autopilot");
        failOver(second, first);
        AutopilotIT.wipe(first);
        List.of(0, 1).forEach(cluster::launch);
        awaitState(second, "waiting: CLAIM_LOST");
        awaitLog(first, "may lack the last writes");
        assertThat(DataDir.isFounded(first.dataDirectory())).isFalse();

        second.flags("--force-new-cluster").terminate(LIMIT);
        cluster.start(1);

        awaitHealthy(cluster);
        assertThat(ctl(first, "get alone").ok()).isEmpty();
        failOver(second, first);
    }

    @Test
    void anOldVolumeRejoinsAlthoughItKnowsNoCurrentMember() throws IOException {
        start("--autopilot");
        first.kill();
        Path oldVolume = Files.move(first.dataDirectory(), cluster.directory().resolve("old"));
        cluster.launch(0);
        awaitHealthy(cluster);
        ClusterMember third = cluster.enlarge().flags(QUICK, witnessFlag(cluster), "--autopilot");
        repeat(first, "member add m3 --learner --peer-urls=" + third.peerUrl());
        cluster.start(2);
        cluster.members().forEach(member -> awaitState(member, "suspended"));
        second.kill();
        repeat(first, "member remove m2");
        List.of(first, third).forEach(member -> awaitState(member, "healthy"));

        failOver(first, third);
        FileTree.delete(first.dataDirectory());
        Files.move(oldVolume, first.dataDirectory());
        cluster.launch(0);

        List.of(first, third).forEach(member -> awaitState(member, "healthy"));
        assertThat(first.dataDirectory().resolve("member.damaged")).exists();
        assertThat(ctl(first, "get alone").ok()).contains("m3");
    }

    @Test
    void aThirdVoterSuspendsTheWitnessUntilItIsRemoved() throws IOException {
        start();
        ClusterMember third = cluster.enlarge().flags(QUICK, witnessFlag(cluster));
        String add = "member add m3 --peer-urls=" + third.peerUrl();
        failOver(second, first);
        assertThat(ctl(first, add).stderr()).contains(EtcdError.PAIR_NEEDS_LEARNER.text());
        ctl(first, add + " --learner").ok();
        cluster.start(2);
        assertThat(ctl(first, "member promote m3").stderr()).contains(EtcdError.PAIR_MEMBER_ABSENT.text());

        cluster.start(1);
        repeat(first, "member promote m3");
        cluster.members().forEach(member -> awaitState(member, "suspended"));
        first.kill();
        repeat(second, "member remove m1");

        List.of(second, third).forEach(member -> awaitState(member, "healthy"));
        failOver(second, third);
    }

    @Test
    void aForcedLearnerDoesNotEndTheFailover() throws IOException {
        start();
        ClusterMember third = cluster.enlarge().flags(QUICK);
        repeat(first, "member add m3 --learner --peer-urls=" + third.peerUrl());
        cluster.start(2);
        third.terminate(LIMIT);
        repeat(first, "put later write"); // without it, the pair would give way to the forced member
        third.flags("--force-new-cluster");
        cluster.launch(2);
        third.flags(Refusals.await(third, "The cluster has a majority", "never to a copy for tests"));
        cluster.start(2);
        Eventually.holds(
                "the pair has met it",
                LIMIT,
                () -> ctl(second, "status").stdout().contains("Two histories"));
        third.kill();
        awaitState(second, "healthy");

        failOver(first, second);
    }

    @Test
    void aPreferredLeaderGetsItsRoleBackAfterItHasRejoined() throws IOException {
        second.flags("--leader-priority=1");
        start();
        failOver(second, first);

        cluster.start(1);

        Eventually.holds(
                "it leads", LIMIT.multipliedBy(2), () -> cluster.leaderAmong(1).isPresent());
        awaitHealthy(cluster);
    }

    @Test
    void withoutTheFlagOnBothTheyAreTwoPlainMembers() throws IOException {
        start();

        second.terminate(LIMIT);
        second.flags("--witness-file=");
        cluster.start(1);
        awaitState(first, "no failover: NOT_CONFIGURED");
        first.terminate(LIMIT);
        first.flags("--witness-file=");
        cluster.start(0);

        Eventually.holds(
                "the witness is dropped",
                LIMIT,
                () -> cluster.members().stream()
                        .allMatch(member -> MetricsPage.of(member).sum("akkad_pair_state") == 0));
        repeat(first, "member add m3 --peer-urls=" + cluster.enlarge().peerUrl());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWithAWitnessFoundsNoClusterAlone(boolean hasAutopilot) throws IOException {
        first.flags(witnessFlag(cluster), "--autopilot=" + hasAutopilot).start("m1=" + first.peerUrl());

        awaitLog(first, "name both members in --initial-cluster");
        assertThat(first.awaitEnd(LIMIT)).isNotZero();
        assertThat(DataDir.isFounded(first.dataDirectory())).isFalse();
    }
}
