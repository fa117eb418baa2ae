package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Fault injection on real processes: what {@code --lab} allows, and that nothing is possible without it. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Crashes
@AsProcesses
final class LabIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int SOME_WRITES = 60;
    private static final int ROUNDS = Integer.getInteger("akkad.it.lab.rounds", 1);
    private static final String FSYNC_SUM = "etcd_disk_wal_fsync_duration_seconds_sum";

    @Test
    void withoutTheFlagThereIsNoLab() throws IOException {
        int gofail = Ports.free(1).get(0);
        try (TestCluster cluster = TestCluster.create(1)) {
            Path classes = cluster.directory().resolve("classes.log");
            cluster.member(0)
                    .environment("GOFAIL_HTTP", "127.0.0.1:" + gofail)
                    .environment("AKKAD_JAVA_OPTS", "-Xmx256m -Xlog:class+load=info:file=" + classes);
            cluster.startAll();
            cluster.client(0).execute(Action.Write.put("k", "v"));

            assertThatThrownBy(() -> HttpPage.get("http://127.0.0.1:" + gofail + "/"))
                    .hasCauseInstanceOf(ConnectException.class);
            assertThat(cluster.client(0).status().getErrorsList()).isEmpty();
            assertThat(cluster.member(0).log()).doesNotContain("lab:", "--lab");
            assertThat(Files.readString(classes))
                    .contains("dev.akkad.member.MemberSystem")
                    .doesNotContain("dev.akkad.server.lab.");
        }
    }

    @Test
    void anEnvironmentVariableDoesNotEnableTheLab() {
        try (TestCluster cluster = TestCluster.create(1)) {
            cluster.member(0).environment("ETCD_LAB", "true");
            cluster.launch(0);

            assertThat(cluster.member(0).awaitEnd(LIMIT)).isEqualTo(ExitCode.FLAGS);
            assertThat(cluster.member(0).log()).contains("--lab: only on the command line");
        }
    }

    @Test
    void nothingIsLostUnderNonFatalFaults() {
        try (Labs labs = Labs.start(3);
                Watchers watchers = Watchers.start(labs.cluster());
                Load load = Load.start(labs.cluster())) {
            TestCluster cluster = labs.cluster();
            load.awaitProgress(SOME_WRITES, LIMIT);
            String notice = "lab: faults can be injected at http://" + labs.endpoint(0);
            assertThat(cluster.client(0).status().getErrorsList())
                    .as("programs take any error for an unhealthy member")
                    .isEmpty();
            assertThat(cluster.member(0).log()).contains(notice, "it is for tests, never for production");

            load.around(() -> killAndPauseActors(labs, load));
            load.around(() -> disturbLinks(labs, load));
            load.around(() -> slowTheJournal(labs, load));
            setTheClocks(labs, load);

            assertThat(labs.ask(0, "heal")).contains("all is healed");
            for (int i = 1; i < cluster.size(); i++) {
                labs.heal(i);
            }
            load.awaitProgress(SOME_WRITES, LIMIT);
            judge(cluster, load.stop(), watchers);
        }
    }

    /** SoakIT covers all actors. */
    private static void killAndPauseActors(Labs labs, Load load) {
        int victim = labs.cluster().leader();
        labs.ask(victim, "kill", "raft-member");
        load.awaitProgress(SOME_WRITES, LIMIT);
        labs.ask(victim, "pause", "keyspace", "--for", "500ms");
        load.awaitProgress(SOME_WRITES, LIMIT);
    }

    private static void disturbLinks(Labs labs, Load load) {
        TestCluster cluster = labs.cluster();
        int alone = cluster.follower();

        labs.ask(alone, "link", "cut", "--peer", "all");
        Eventually.holds(
                "a member that is cut off knows no leader",
                LIMIT,
                () -> cluster.client(alone).status().getLeader() == 0);
        load.awaitProgress(SOME_WRITES, LIMIT);
        assertThat(labs.ask(alone, "status")).contains("\"lossPercent\" : 100");
        labs.ask(alone, "link", "heal", "--peer", "all");
        Eventually.holds(
                "it hears of one again",
                LIMIT,
                () -> cluster.client(alone).status().getLeader() != 0);

        // It can receive but not send, which must not cause an election.
        labs.ask(alone, "link", "cut", "--to", cluster.name(cluster.leader()));
        load.awaitProgress(SOME_WRITES, LIMIT);
        labs.ask(alone, "link", "drop", "--percent", "30", "--peer", "all");
        labs.ask(alone, "link", "delay", "--by", "100ms", "--from", "all");
        load.awaitProgress(SOME_WRITES, LIMIT);
        labs.ask(alone, "heal");
    }

    private static void slowTheJournal(Labs labs, Load load) {
        int slow = labs.cluster().leader();
        double before = fsyncSeconds(labs.cluster(), slow);

        labs.ask(slow, "disk", "--file", "journal", "--slow", "200ms");
        load.awaitProgress(SOME_WRITES, LIMIT);

        Eventually.holds(
                "a write of 200 ms is counted", LIMIT, () -> fsyncSeconds(labs.cluster(), slow) - before > 0.2);
        labs.ask(slow, "disk", "--file", "store", "--slow", "50ms");
        load.awaitProgress(SOME_WRITES, LIMIT);
        labs.ask(slow, "heal");
    }

    private static double fsyncSeconds(TestCluster cluster, int index) {
        String line = HttpPage.get(cluster.member(index).clientUrl() + "/metrics")
                .lines(FSYNC_SUM)
                .get(0);
        return Double.parseDouble(line.substring(FSYNC_SUM.length()).strip());
    }

    /** The wall clock must not affect when a lease expires. */
    private static void setTheClocks(Labs labs, Load load) {
        Etcdctl ctl = new Etcdctl(
                Program.CHECKOUT.resolve("bin/akkadctl"), labs.cluster().endpoints());
        String lease = ctl.run("lease", "grant", "600").ok().split(" ", -1)[1];

        labs.ask(0, "clock", "--jump=1m");
        for (long jumpHours : List.of(1L, -2L, 240L)) {
            for (int i = 0; i < labs.cluster().size(); i++) {
                labs.fault(i, "clock", Map.of("jumpMillis", TimeUnit.HOURS.toMillis(jumpHours)));
            }
            load.awaitProgress(SOME_WRITES, LIMIT);
            assertThat(ctl.run("lease", "timetolive", lease).ok()).contains("granted with TTL(600s), remaining(");
        }
    }

    @Test
    void nothingIsLostWhenTheJournalIsInterrupted() {
        crashUnderLoad((labs, load) -> {
            crashTwoLeaders(labs, load);
            for (int round = 0; round < ROUNDS; round++) {
                failAFollowersJournal(labs, load);
            }
        });
    }

    @Test
    void nothingIsLostWhereverAFollowerCrashes() {
        crashUnderLoad((labs, load) -> {
            crashAFollower(labs, load);
            crashInTheMiddleOfASnapshot(labs, load);
        });
    }

    private static void crashUnderLoad(BiConsumer<Labs, Load> crashes) {
        try (Labs labs = Labs.start(3, "--snapshot-count=100", "--snapshot-catchup-entries=10");
                Watchers watchers = Watchers.start(labs.cluster());
                Load load = Load.start(labs.cluster())) {
            load.awaitProgress(SOME_WRITES, LIMIT);
            crashes.accept(labs, load);
            judge(labs.cluster(), load.stop(), watchers);
        }
    }

    /** The member crashes under the full load, and restarts under the paced one. */
    private static void crash(Labs labs, Load load, int member, Runnable cause, String lastWords) {
        load.around(() -> {
            cause.run();
            labs.cluster().member(member).awaitEnd(LIMIT);
        });
        labs.awaitEndAndRestart(member, Labs.CRASHED, lastWords);
    }

    private static void crashTwoLeaders(Labs labs, Load load) {
        int leader = labs.cluster().leader();
        crash(
                labs,
                load,
                leader,
                () -> assertThat(labs.put(leader, "raftBeforeSave", "1*off->1*panic"))
                        .isEqualTo(204),
                "failpoint panic: raftBeforeSave");
        load.awaitProgress(SOME_WRITES, LIMIT);
        int next = labs.cluster().leader();
        crash(
                labs,
                load,
                next,
                () -> labs.ask(next, "crash", "--at", "raftAfterSave"),
                "failpoint panic: raftAfterSave");
        load.awaitProgress(SOME_WRITES, LIMIT);
    }

    /** From the second round on, the follower has just restarted and may still be catching up. */
    private static void failAFollowersJournal(Labs labs, Load load) {
        int follower = labs.cluster().follower();
        load.around(() -> {
            labs.fault(follower, "disk", Map.of("file", "journal", "failNext", 1));
            labs.cluster().member(follower).awaitEnd(LIMIT);
        });
        labs.awaitEndAndRestart(follower, ExitCode.DISK, "cannot write the journal");
        load.awaitProgress(SOME_WRITES, LIMIT);
    }

    private static void crashAFollower(Labs labs, Load load) {
        int follower = labs.cluster().follower();
        crash(
                labs,
                load,
                follower,
                () -> assertThat(labs.put(follower, "raftBeforeFollowerSend", "panic"))
                        .isEqualTo(204),
                "failpoint panic: raftBeforeFollowerSend");
        load.awaitProgress(SOME_WRITES, LIMIT);
        crash(
                labs,
                load,
                follower,
                () -> labs.ask(follower, "crash", "--at", "beforeCommit"),
                "failpoint panic: beforeCommit");
        load.awaitProgress(SOME_WRITES, LIMIT);
        crash(labs, load, follower, () -> labs.ask(follower, "crash"), "crash: the process ends here");
        load.awaitProgress(SOME_WRITES, LIMIT);
    }

    private static void crashInTheMiddleOfASnapshot(Labs labs, Load load) {
        for (String point : List.of("raftBeforeSaveSnap", "raftBeforeApplySnap", "applyBeforeOpenSnapshot")) {
            int behind = labs.cluster().follower();
            labs.ask(behind, "link", "cut", "--peer", "all");
            labs.ask(behind, "crash", "--at", point);
            load.awaitProgress(5 * SOME_WRITES, LIMIT);
            crash(
                    labs,
                    load,
                    behind,
                    () -> labs.ask(behind, "link", "heal", "--peer", "all"),
                    "failpoint panic: " + point);
            load.awaitProgress(SOME_WRITES, LIMIT);
        }
    }

    private static void judge(TestCluster cluster, List<Op> ops, Watchers watchers) {
        cluster.awaitSameHash(LIMIT);
        Evidence.judge(cluster, ops, watchers);
    }

    @Test
    void anImpossibleCommandFailsInOneLine() {
        try (Labs labs = Labs.start(3)) {
            refused(labs.tried(0, "kill", "ceo"), "actor: \"ceo\" (expected: raft-member, ");
            refused(labs.tried(0, "link", "cut", "--peer", "m9"), "peer: \"m9\" (expected: m2, m3, all)");
            refused(labs.tried(0, "crash", "--at", "tea"), "fail to set failpoint: failpoint: ");
            assertThat(labs.ask(0, "points")).contains("raftBeforeSave", "defragBeforeCopy");
            assertThat(labs.ask(0, "point", "beforeCommit", "1*print")).isEqualTo("beforeCommit=1*print");
        }
    }

    private static void refused(Shell.Result result, String beginning) {
        assertThat(result.exit()).as("%s", result).isEqualTo(1);
        assertThat(result.stderr()).hasLineCount(1).startsWith("Error: " + beginning);
    }
}
