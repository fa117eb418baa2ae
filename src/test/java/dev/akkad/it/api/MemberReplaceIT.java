package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.store.Tampering;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code akkadctl member replace}, on akkad and on etcd. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SharesTheMachine
final class MemberReplaceIT {
    private static final String ROOT = "--user=root:secret";

    private static final class Killed extends Error {}

    @TempDir
    Path directory;

    @Test
    @Group.Membership
    @AsProcesses
    void replacesAMemberOfAkkad() {
        resumesAfterEachStepWithAuthenticationAndAlarms(Program.AKKAD);
    }

    @Test
    @Group.Membership
    void replacesAMemberOfEtcd() {
        resumesAfterEachStepWithAuthenticationAndAlarms(Program.ETCD);
    }

    private void resumesAfterEachStepWithAuthenticationAndAlarms(Program program) {
        TestCluster cluster = TestCluster.of(program, 3, "--bcrypt-cost=4");
        long oldId = cluster.client(2).status().getHeader().getMemberId();
        run(cluster, 0, "put k v");
        raise(cluster, oldId, "NOSPACE");
        raise(cluster, 7, "NOSPACE");
        raise(cluster, oldId, "CORRUPT");
        List.of("user add root:secret", "user grant-role root root", "auth enable")
                .forEach(line -> run(cluster, 0, line));
        String replace = replace("m3 " + ROOT);
        assertThat(run(cluster, 1, replace)).contains("m3 still runs");
        cluster.member(2).terminate(Duration.ofMinutes(1));

        killAt(cluster, replace, "removed from");
        assertThat(run(cluster, 1, replace("m2 " + ROOT))).contains("belongs to another replacement");
        killAt(cluster, replace, "cleared the");
        killAt(cluster, replace, "added as learner");
        killAt(
                cluster,
                replace,
                "ETCD_INITIAL_ADVERTISE_PEER_URLS=\"" + cluster.member(2).peerUrl());

        killAt(cluster, replace, "waiting for m3 to start");
        assertThat(run(cluster, 1, replace + " --timeout=1ms")).contains("timed out waiting");
        FileTree.delete(cluster.member(2).dataDirectory());
        cluster.member(2).flags("--initial-cluster-state=existing");
        cluster.launch(2);
        killAt(cluster, replace, "to catch up");
        killAt(cluster, replace, "promoted in");

        assertThat(run(cluster, 0, replace)).contains("m3 is replaced");
        assertThat(run(cluster, 0, "member list " + ROOT))
                .hasLineCount(3)
                .contains("m3")
                .doesNotContain("true", Long.toHexString(oldId));
        assertThat(run(cluster, 0, "alarm list " + ROOT).strip()).isEqualTo("memberID:7 alarm:NOSPACE");
        assertThat(cluster.etcdctl(2).run("get", "k", ROOT).ok()).isEqualTo("k\nv");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Group.Membership
    void movesTheMemberButNeitherAddsNorClearsItsAlarmWhileTheOthersDiffer() {
        TestCluster cluster = TestCluster.of(3);
        cluster.etcdctl(1).run("put", "k", "right").ok();
        tamperWithTheSecond(cluster, "wrong");
        long oldId = cluster.client(2).status().getHeader().getMemberId();
        ClusterMember moved = cluster.member(2);
        moved.terminate(Duration.ofMinutes(1));
        FileTree.delete(moved.dataDirectory());
        moved.moveTo(Ports.free(1).get(0));

        assertThat(run(cluster, 1, replace("m3")))
                .contains("could copy corrupt data")
                .doesNotContain("removed");

        tamperWithTheSecond(cluster, "right");
        killAt(cluster, replace("m3 --peer-urls=" + moved.peerUrl()), "waiting for m3 to start");
        tamperWithTheSecond(cluster, "wrong");
        raise(cluster, oldId, "CORRUPT");
        moved.flags("--initial-cluster-state=existing");
        cluster.launch(2);

        assertThat(run(cluster, 1, replace("m3")))
                .contains("promoted in", "but the CORRUPT alarm stays: the members' hashes differ");
        assertThat(run(cluster, 0, "alarm list")).contains("CORRUPT");
    }

    @Test
    @Group.Membership
    void changesNothingWithoutASoundMajorityOrWithBadInput() throws IOException {
        TestCluster cluster = TestCluster.of(3);
        cluster.member(2).terminate(Duration.ofMinutes(1));

        assertThat(run(cluster, 128, replace("m9"))).contains("no member is named");
        assertThat(run(
                        cluster,
                        128,
                        replace("m3 --peer-urls=" + cluster.member(0).peerUrl())))
                .contains("another member has");
        raise(cluster, cluster.client(1).status().getHeader().getMemberId(), "CORRUPT");
        assertThat(run(cluster, 1, replace("m3"))).contains("no majority", "m2");
        cluster.member(1).kill();
        assertThat(run(cluster, 1, replace("m3 --command-timeout=1s"))).contains("no majority");
        assertThat(directory).isEmptyDirectory();
        Files.writeString(directory.resolve("state"), "other");
        assertThat(run(cluster, 1, replace("m3"))).contains("is not a state file");
        assertThat(run(cluster, 0, "member list --consistency=s")).hasLineCount(3);
    }

    @Test
    @Group.Membership
    void removesNobodyWhoseSuccessorCouldNotBeAdded() {
        TestCluster cluster = TestCluster.of(3);
        new Changes(cluster)
                .insist(
                        0,
                        "member",
                        "add",
                        "replica",
                        "--learner",
                        "--peer-urls=http://127.0.0.1:" + Ports.free(1).get(0));
        cluster.member(2).terminate(Duration.ofMinutes(1));

        assertThat(run(cluster, 1, replace("m3"))).contains("--max-learners=1 leaves no room");

        assertThat(run(cluster, 0, "member list")).contains("m3");
        assertThat(directory).isEmptyDirectory();
    }

    private static void tamperWithTheSecond(TestCluster cluster, String value) {
        cluster.member(1).terminate(Duration.ofMinutes(1));
        Tampering.changeValue(cluster.member(1).dataDirectory(), "k", value);
        cluster.start(1);
    }

    private String replace(String arguments) {
        return "member replace --state-file=" + directory.resolve("state") + " --timeout=2m " + arguments;
    }

    private static void raise(TestCluster cluster, long memberId, String type) {
        String alarm = "{\"action\":\"ACTIVATE\",\"memberID\":\"%s\",\"alarm\":\"%s\"}"
                .formatted(Long.toUnsignedString(memberId), type);
        assertThat(new Curl(cluster.member(0).clientUrl())
                        .post("/v3/maintenance/alarm", alarm)
                        .status())
                .isEqualTo(200);
    }

    /** Ends the command at the moment when it prints {@code text}. */
    private static void killAt(TestCluster cluster, String line, String text) {
        ByteArrayOutputStream output = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                if (toString(StandardCharsets.UTF_8).contains(text)) {
                    throw new Killed();
                }
            }
        };
        assertThatThrownBy(() -> run(cluster, 0, line, output), text).isInstanceOf(Killed.class);
    }

    private static String run(TestCluster cluster, int exit, String line) {
        return run(cluster, exit, line, new ByteArrayOutputStream());
    }

    private static String run(TestCluster cluster, int exit, String line, ByteArrayOutputStream output) {
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        Io io = new Io(InputStream.nullInputStream(), stream, stream, false);
        try {
            int status = Akkadctl.run(
                    "akkadctl", List.of(line.split(" ")), Map.of("ETCDCTL_ENDPOINTS", cluster.endpoints()), io);
            assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isEqualTo(exit);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return output.toString(StandardCharsets.UTF_8);
    }
}
