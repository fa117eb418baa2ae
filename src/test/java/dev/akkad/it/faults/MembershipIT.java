package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members join and leave while clients write and read, and nothing that was acknowledged is lost. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Membership
@AsProcesses(inCheck = false)
final class MembershipIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** About the time from the start of a member until it meets its peers. */
    private static final int START_MILLIS = 1_000;

    private static final String REMOVED = "the member has been permanently removed from the cluster";

    @Test
    void growsFromOneToFiveAndShrinksAgainUnderLoad() {
        try (TestCluster cluster = TestCluster.impatient(1);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            Changes changes = new Changes(cluster);
            load.awaitProgress(20, LIMIT);
            while (cluster.size() < 5) {
                ClusterMember joiner = cluster.enlarge();
                load.around(() -> changes.begin(joiner, (cluster.size() - 1) / 2));
                joiner.awaitReady();
                load.awaitProgress(20, LIMIT);
            }
            cluster.awaitSameHash(LIMIT);
            cluster.awaitAllUp(LIMIT);
            assertThat(changes.list(0)).hasSize(5).allMatch(line -> line.contains(", started, "));

            for (int last = 4; last > 0; last--) {
                ClusterMember leaving = cluster.member(last);
                if (last == 2) {
                    String heir = changes.id(0, leaving.name());
                    Eventually.holds(
                            "the leadership moves",
                            LIMIT,
                            () -> cluster.leader() == 2
                                    || cluster.etcdctl(cluster.leader())
                                                    .run("move-leader", heir)
                                                    .exit()
                                            == 0);
                }
                int asked = last % 2 == 0 ? 0 : last;
                load.around(() -> changes.remove(asked, leaving));
                assertThat(leaving.awaitEnd(LIMIT)).isZero();
                assertThat(leaving.log()).contains(REMOVED, "data-dir used by this member must be removed");
                load.awaitProgress(20, LIMIT);
            }
            List<Op> ops = load.stop();

            assertThat(changes.list(0)).hasSize(1);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    @Test
    void aDeadMemberIsReplacedAndStaysOut() {
        try (TestCluster cluster = TestCluster.impatient(3, "--snapshot-count=50", "--snapshot-catchup-entries=10")) {
            Changes changes = new Changes(cluster);
            cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);
            ClusterMember dead = cluster.member(2);
            dead.kill();

            changes.remove(0, dead);
            for (int i = 0; i < 100; i++) {
                cluster.client(0).execute(Action.Write.put("k", "v" + i), LIMIT);
            }
            cluster.member(0).awaitLogCompaction();
            cluster.member(1).awaitLogCompaction();
            ClusterMember heir = changes.add(1);

            assertThat(HttpPage.get(heir.clientUrl() + "/metrics").lines("etcd_network_snapshot_receive_success"))
                    .as("the log does not reach back to what it lacks")
                    .isNotEmpty();
            assertThat(cluster.client(3).hash()).isEqualTo(cluster.client(0).hash());
            assertThat(changes.list(3)).hasSize(3).anyMatch(line -> line.contains(heir.peerUrl()));
            cluster.launch(2);
            assertThat(dead.awaitEnd(LIMIT)).isZero();
            assertThat(dead.log()).contains(REMOVED);
            cluster.launch(2);
            assertThat(dead.awaitEnd(LIMIT))
                    .as("its data directory is of no use any more")
                    .isZero();
            cluster.client(3).execute(Action.Write.put("k", "v2"), LIMIT);
        }
    }

    /** It logs the commands that bring it back, whatever a refused start has left in its directory. */
    @Test
    void aMemberThatLostItsDataCannotRejoinUnderItsOldId() throws IOException {
        try (TestCluster cluster = TestCluster.impatient(3)) {
            ClusterMember member = cluster.member(2);
            long id = Long.parseUnsignedLong(
                    found("local-member-id\":\"([0-9a-f]+)", member).get(0), 16);
            cluster.awaitAppliedByAll(2); // the others know from its publication that it has run
            member.kill();
            FileTree.delete(member.dataDirectory());
            try (DataDir refused = DataDir.open(member.dataDirectory())) {
                refused.found(new Identity(1, id, member.name()));
            }
            member.flags("--initial-cluster-state=existing");

            cluster.launch(2);

            assertThat(member.awaitEnd(LIMIT)).isOne();
            assertThat(member.log()).contains("has already been bootstrapped");
            List<String> commands = found("akkadctl (--endpoints=[^\"]*)", member);
            assertThat(commands).hasSize(2);
            for (String command : commands) {
                new Changes(cluster).insist(0, command.split(" "));
            }
            cluster.start(2);
            cluster.client(2).execute(Action.Write.put("k", "v"), LIMIT);
        }
    }

    /** The others' connections lead to the original, so it must be answered on its own. */
    @Test
    void aSecondEmptyProcessOfARunningMemberIsRefused(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.impatient(2)) {
            ClusterMember original = cluster.member(1);
            cluster.awaitAppliedByAll(1); // the other knows from its publication that it has run
            List<Integer> ports = Ports.free(2);
            ClusterMember second =
                    new ClusterMember(Program.underTest(), original.name(), directory, ports.get(0), ports.get(1));
            second.advertise(original.peerPort());

            second.start(cluster.initialCluster());

            assertThat(second.awaitEnd(LIMIT)).isOne();
            assertThat(second.log()).contains("has already been bootstrapped");
            cluster.client(1).execute(Action.Write.put("k", "v"), LIMIT);
            assertThat(original.log()).doesNotContain("restarting the Akka Cluster node");
        }
    }

    private static List<String> found(String pattern, ClusterMember member) {
        return Pattern.compile(pattern)
                .matcher(member.log())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    @Tier.Check
    void aLearnerFollowsAndIsPromoted() {
        try (TestCluster cluster = TestCluster.impatient(1)) {
            Changes changes = new Changes(cluster);
            cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);
            ClusterMember learner = changes.add(0, "--learner");
            assertThat(cluster.etcdctl(1).run("put", "k", "w").stderr())
                    .contains("etcdserver: rpc not supported for learner");
            assertThat(cluster.etcdctl(1).run("get", "k", "--consistency=s").ok())
                    .isEqualTo("k\nv");

            changes.insist(0, "member", "promote", changes.id(0, learner.name()));

            Eventually.holds(
                    "the learner has heard of it",
                    LIMIT,
                    () -> cluster.etcdctl(1).run("get", "k").exit() == 0);
            cluster.client(1).execute(Action.Write.put("k", "w"), LIMIT);
            assertThat(changes.list(1)).hasSize(2).allMatch(line -> line.endsWith(", false"));
        }
    }

    /** The change takes effect or it does not; every member agrees, and what was acknowledged stays. */
    @Test
    void leadersDieWhileTheMembershipChanges() {
        Random random = new Random(1);
        try (TestCluster cluster = TestCluster.impatient(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            Changes changes = new Changes(cluster);
            for (int round = 0; round < 3; round++) {
                String url = "http://127.0.0.1:" + Ports.free(1).get(0);
                int leader = cluster.leader();
                int asked = cluster.others(leader)[0];
                Shell.Result added = killDuring(
                        load,
                        random,
                        cluster.member(leader),
                        () -> cluster.etcdctl(asked).run("member", "add", "x", "--learner", "--peer-urls=" + url));
                cluster.start(leader);
                load.awaitProgress(20, LIMIT);

                Optional<String> id = agreed(cluster, changes, url);
                assertThat(id.isPresent() || added.exit() != 0)
                        .as("what was acknowledged: %s", added)
                        .isTrue();
                id.ifPresent(learner -> changes.insist(asked, "member", "remove", learner));
            }
            List<Op> ops = load.stop();

            Eventually.holds("three are left", LIMIT, () -> changes.list(0).size() == 3);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /** The new member is killed during its first snapshot and its promotion, and the leader during its removal. */
    @Test
    void aJoiningMemberDiesWhileTheMembershipChanges() {
        Random random = new Random(2);
        try (TestCluster cluster = TestCluster.impatient(3, "--snapshot-count=100");
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            Changes changes = new Changes(cluster);
            load.awaitProgress(300, LIMIT);
            ClusterMember joiner = changes.begin(0, "--learner");
            for (int life = 0; life < 3; life++) {
                Eventually.pass(Duration.ofMillis(START_MILLIS + random.nextInt(2 * START_MILLIS)));
                joiner.kill();
                cluster.launch(3);
            }
            joiner.awaitReady();

            String id = changes.id(0, joiner.name());
            boolean isPromoted =
                    killDuring(load, random, joiner, () -> cluster.etcdctl().run("member", "promote", id))
                                    .exit()
                            == 0;
            cluster.start(3);
            if (!isPromoted && changes.find(0, "true").isPresent()) {
                changes.insist(1, "member", "promote", id);
            }
            Eventually.holds(
                    "the new voter has heard of it",
                    LIMIT,
                    () -> cluster.etcdctl(3).run("member", "list").exit() == 0);
            assertThat(agreed(cluster, changes, "true")).as("learners").isEmpty();
            load.awaitProgress(20, LIMIT);

            int leader = cluster.leaderAmong(0, 1, 2).orElse(0);
            boolean isRemoved = killDuring(
                                    load,
                                    random,
                                    cluster.member(leader),
                                    () -> cluster.etcdctl().run("member", "remove", id))
                            .exit()
                    == 0;
            cluster.start(leader);
            if (!isRemoved && changes.list(leader).size() > 3) {
                changes.insist(leader, "member", "remove", id);
            }
            assertThat(joiner.awaitEnd(LIMIT)).isZero();
            load.awaitProgress(20, LIMIT);
            List<Op> ops = load.stop();

            Eventually.holds("three are left", LIMIT, () -> changes.list(0).size() == 3);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /** Kills a member at a random moment of a change, and returns how the change ended. */
    private static Shell.Result killDuring(
            Load load, Random random, ClusterMember victim, Supplier<Shell.Result> change) {
        CompletableFuture<Shell.Result> result = new CompletableFuture<>();
        load.around(() -> {
            var unused = result.completeAsync(change);
            Eventually.pass(Duration.ofMillis(random.nextInt(120)));
            victim.kill();
        });
        return result.join();
    }

    /** Waits until all members agree about the member with this address, and returns that. */
    private static Optional<String> agreed(TestCluster cluster, Changes changes, String url) {
        return Eventually.find("all members name the same members", LIMIT, () -> {
            List<Optional<String>> said = IntStream.range(0, cluster.size())
                    .mapToObj(index -> changes.find(index, url))
                    .distinct()
                    .toList();
            return said.size() == 1 ? Optional.of(said.get(0)) : Optional.empty();
        });
    }

    /** After a later restart, it finds its own address and the others' in its store. */
    @Test
    void anAddressChangesWithoutAnyRestart() {
        try (TestCluster cluster = TestCluster.impatient(3)) {
            movesWithoutAnyRestart(cluster, "localhost");
            ClusterMember renamed = cluster.member(2);
            renamed.terminate(LIMIT);
            renamed.start("");
            renamed.awaitReady();
        }
    }

    /** The change restarts only its node of the Akka Cluster. */
    @Test
    void aLeaderKeepsLeadingWhenItsAddressChanges() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            Changes changes = new Changes(cluster);
            cluster.awaitAllUp(LIMIT);
            load.awaitProgress(20, LIMIT);
            ClusterMember leader = cluster.member(cluster.leader());
            String id = changes.id(0, leader.name());
            String url = "http://localhost:" + leader.peerPort();
            int logged = leader.log().length();

            load.around(() -> {
                changes.insist(0, "member", "update", id, "--peer-urls=" + url);
                Eventually.holds("it has its address", LIMIT, () -> leader.log().contains("own peer address is"));
            });
            load.awaitProgress(20, LIMIT);
            List<Op> ops = load.stop();

            assertThat(leader.log().substring(logged)).as("nobody else leads").doesNotContain("(was " + id);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /** Moves the third member to another host name, also while one of the other two is down. */
    static void movesWithoutAnyRestart(TestCluster cluster, String host) {
        Changes changes = new Changes(cluster);
        ClusterMember renamed = cluster.member(2);
        String url = "http://" + host + ":" + renamed.peerPort();

        changes.insist(0, "member", "update", changes.id(0, renamed.name()), "--peer-urls=" + url);

        cluster.member(0).terminate(LIMIT);
        Eventually.holds(
                "the two that are left serve",
                LIMIT,
                () -> cluster.etcdctl(1).run("put", "k", "w").exit() == 0);
        assertThat(changes.list(2)).anyMatch(line -> line.contains(url));
    }

    @Test
    void oneOfThreeContinuesAloneWithItsData() {
        try (TestCluster cluster = TestCluster.impatient(3)) {
            Changes changes = new Changes(cluster);
            cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);
            cluster.awaitSameHash(LIMIT);
            cluster.members().forEach(ClusterMember::kill);

            ClusterMember survivor = cluster.member(1).environment("ETCD_FORCE_NEW_CLUSTER", "true");
            cluster.start(1);

            assertThat(cluster.etcdctl(1).run("get", "k", "--print-value-only").ok())
                    .isEqualTo("v");
            assertThat(changes.list(1)).hasSize(1);
            survivor.environment("ETCD_FORCE_NEW_CLUSTER", "false").kill();
            cluster.start(1);
            changes.add(1);
            cluster.client(3).execute(Action.Write.put("k", "v2"), LIMIT);
            cluster.launch(0);
            assertThat(cluster.member(0).awaitEnd(LIMIT)).isZero();
            assertThat(cluster.member(0).log()).contains(REMOVED);
        }
    }

    @Test
    void anAddressChangesWithoutARestartOfTheOthers() {
        try (TestCluster cluster = TestCluster.impatient(3)) {
            Changes changes = new Changes(cluster);
            ClusterMember moving = cluster.member(2);
            String id = changes.id(0, moving.name());
            moving.terminate(LIMIT);
            moving.moveTo(Ports.free(1).get(0));
            changes.insist(0, "member", "update", id, "--peer-urls=" + moving.peerUrl());

            cluster.start(2);

            cluster.member(0).terminate(LIMIT);
            Eventually.holds(
                    "the two that are left serve",
                    LIMIT,
                    () -> cluster.etcdctl(2).run("put", "k", "v").exit() == 0);
            assertThat(changes.list(2)).anyMatch(line -> line.contains(moving.peerUrl()));
            assertThat(moving.log()).containsOnlyOnce("keyspace open");
        }
    }
}
