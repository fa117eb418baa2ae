package dev.akkad.it.faults;

import static dev.akkad.it.faults.AutopilotIT.assertVoters;
import static dev.akkad.it.faults.AutopilotIT.awaitLog;
import static dev.akkad.it.faults.AutopilotIT.awaitPromotion;
import static dev.akkad.it.faults.AutopilotIT.id;
import static dev.akkad.it.faults.AutopilotIT.wipe;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.tools.backup.Hints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who may take a member's place, and with which data. The simulation has the races; this has the files and ports. */
@Group.Autopilot
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class AutopilotIdentityIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ROOT = "--user=root:secret";

    @TempDir
    Path directory;

    @Test
    void aReplacedMemberRejoinsFromItsLateVolumeButARemovedOneExits() throws IOException {
        TestCluster cluster = TestCluster.of(3, "--autopilot", "--autopilot-grace-period=1s");
        awaitHistory(cluster, 2);
        ClusterMember late = cluster.member(2);
        late.terminate(LIMIT);
        Path volume = Files.move(late.dataDirectory(), directory.resolve("volume"));
        cluster.launch(2);
        awaitLog(late, "joining as member");
        wipe(late);
        Files.move(volume, late.dataDirectory());

        cluster.launch(2);

        awaitPromotion(late);
        assertVoters(cluster);
        awaitFinding(cluster, "m3 holds member.damaged");
        assertThat(late.metric("akkad_autopilot_files_aside")).isOne();
        FileTree.delete(late.dataDirectory().resolve("member.damaged"));
        awaitFinding(cluster, "Healthy");

        late.terminate(LIMIT);
        new Changes(cluster).remove(0, late);
        cluster.launch(2);
        assertThat(late.awaitEnd(LIMIT)).isZero();
        assertThat(late.log()).contains("permanently removed");
        assertThat(cluster.etcdctl(0).run("member", "list").lines()).hasSize(2);
        new Changes(cluster).remove(0, cluster.member(1));
        assertThat(cluster.member(1).awaitEnd(LIMIT)).isZero();
    }

    @Test
    void realVolumesRefuseASecondFoundingAndServeOnceTheyAreTheMajority() throws IOException {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        cluster.etcdctl().run("put", "k", "real").ok();
        String real = awaitHistory(cluster, 0, 1, 2);
        cluster.members().forEach(ClusterMember::kill);
        for (ClusterMember member : cluster.members()) {
            Files.move(member.dataDirectory(), directory.resolve(member.name()));
        }
        cluster.startAll();
        assertThat(awaitHistory(cluster, 0, 1, 2)).isNotEqualTo(real);

        bringBack(cluster, 0);
        assertThat(cluster.member(0).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
        assertThat(cluster.member(0).log()).contains("this member has history " + real, "Its files are unchanged");
        bringBack(cluster, 1);
        awaitLog(cluster.member(1), "the data of another founding or restore");
        awaitLog(cluster.member(2), "the data of another founding or restore");
        cluster.start(0);

        assertThat(cluster.member(2).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
        assertThat(cluster.etcdctl(0).run("get", "k").ok()).contains("real");
    }

    private void bringBack(TestCluster cluster, int index) throws IOException {
        ClusterMember member = cluster.member(index);
        wipe(member);
        Files.move(directory.resolve(member.name()), member.dataDirectory());
        cluster.launch(index);
    }

    @Test
    void eachRestoreOfOneSnapshotIsAHistoryOfItsOwn() {
        TestCluster cluster = TestCluster.of(1);
        ClusterMember member = cluster.member(0);
        List<String> histories = new ArrayList<>(List.of(awaitHistory(cluster, 0)));
        String file = directory.resolve("snapshot.db").toString();
        cluster.etcdctl().run("snapshot", "save", file).ok();
        for (int restores = 0; restores < 2; restores++) {
            wipe(member);
            Shell.run(
                            LIMIT,
                            Map.of(),
                            List.of(
                                    "bin/akkadutl",
                                    "snapshot",
                                    "restore",
                                    file,
                                    "--name=m1",
                                    "--data-dir=" + member.dataDirectory(),
                                    "--initial-cluster=" + cluster.initialCluster(),
                                    "--initial-advertise-peer-urls=" + member.peerUrl()))
                    .ok();
            cluster.start(0);
            histories.add(awaitHistory(cluster, 0));
        }

        assertThat(histories).doesNotHaveDuplicates();
        member.kill();
        cluster.start(0);
        assertThat(awaitHistory(cluster, 0)).isEqualTo(histories.get(2));
    }

    @Test
    void withAuthenticationAJoinerNeedsTheSecretAndEveryChangeIsAudited() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "what all members share\n");
        Path edited = Files.writeString(directory.resolve("edited"), "\uFEFFwhat all members share\r\n");
        TestCluster cluster = TestCluster.create(3, "--autopilot", "--bcrypt-cost=4");
        cluster.members().forEach(member -> member.flags("--audit-log=" + directory.resolve(member.name() + ".audit")));
        cluster.startAll();
        List.of("user add root:secret", "user grant-role root root", "auth enable")
                .forEach(line -> cluster.etcdctl(0).run(line.split(" ")).ok());
        awaitFinding(cluster, "has no shared secret", ROOT);
        for (int i = 0; i < 2; i++) {
            cluster.member(i).terminate(LIMIT);
            cluster.member(i).flags("--autopilot-secret-file=" + secret);
            cluster.start(i);
        }
        ClusterMember joiner = cluster.member(2);

        wipe(joiner);
        cluster.launch(2);
        awaitLog(joiner, "authentication is on, so it needs");
        wipe(joiner);
        joiner.flags("--autopilot-secret-file=" + edited);
        cluster.launch(2);

        awaitPromotion(joiner);
        awaitFinding(cluster, "Healthy", ROOT);
        cluster.members().forEach(member -> member.terminate(LIMIT));
        String audited =
                Files.readString(directory.resolve("m1.audit")) + Files.readString(directory.resolve("m2.audit"));
        assertThat(audited.lines()
                        .filter(line -> line.contains("(cluster)"))
                        .toList()
                        .toString())
                .contains("MemberRemove", "MemberAdd", "MemberPromote", joiner.peerUrl());
    }

    @Test
    void aCertificateForAnotherAddressIsNoCredential() {
        Pki authority = new Pki(directory, "authority");
        // Otherwise the peer port would refuse the certificate before autopilot sees it.
        TestCluster cluster = TestCluster.create(1, "--autopilot", "--peer-skip-client-san-verification");
        cluster.member(0).peersOverTls().flags(peerTls(authority, authority.issue("peer")));
        String founders = cluster.started().initialCluster();
        Pki.Pair client = authority.issue("client", "DNS:elsewhere.example", "serverAuth,clientAuth");

        ClusterMember added = cluster.enlarge().peersOverTls().flags(peerTls(authority, authority.issue("added")));
        added.flags("--peer-client-cert-file=" + client.certificate(), "--peer-client-key-file=" + client.key());
        added.flags("--autopilot").start(founders);

        awaitLog(added, "a new name needs a verified peer certificate for its URL");
    }

    private static String[] peerTls(Pki authority, Pki.Pair pair) {
        return new String[] {
            "--peer-cert-file=" + pair.certificate(),
            "--peer-key-file=" + pair.key(),
            "--peer-client-cert-auth",
            "--peer-trusted-ca-file=" + authority.certificate()
        };
    }

    @Test
    void aMemberReturnsAtANewAddressWhenThePauseHasEnded() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        assertThat(akkadctl(cluster, 0, "autopilot", "pause").ok()).contains("autopilot is paused");
        long old = id(cluster, 2);
        ClusterMember moved = cluster.member(2);
        wipe(moved);
        moved.moveTo(Ports.free(1).get(0));
        cluster.launch(2);

        awaitFinding(cluster, "m3 asks to join: autopilot is paused");
        assertThat(cluster.etcdctl(0).run("member", "list").ok()).contains(Long.toHexString(old));
        assertThat(cluster.member(1).metric("akkad_autopilot_paused")).isOne();
        String resume = akkadctl(cluster, 1, "status")
                .stdout()
                .replace("\\\n", "")
                .lines()
                .filter(line -> line.contains("akkadctl autopilot resume"))
                .findFirst()
                .orElseThrow();
        assertThat(Hints.run(resume, cluster.directory(), "")).contains("autopilot is on");

        awaitPromotion(moved);
        assertThat(id(cluster, 2)).isNotEqualTo(old);
        assertVoters(cluster);
    }

    private static void awaitFinding(TestCluster cluster, String text, String... flags) {
        String[] line = Stream.concat(Stream.of("status"), Stream.of(flags)).toArray(String[]::new);
        Eventually.holds(
                "the verdict says " + text,
                LIMIT,
                () -> akkadctl(cluster, 0, line)
                        .stdout()
                        .replaceAll("\\s+", " ")
                        .contains(text));
    }

    /** The one id that these members come to have. */
    static String awaitHistory(TestCluster cluster, int... members) {
        return Eventually.find("the id of the history", LIMIT, () -> {
            List<String> lines = IntStream.of(members)
                    .mapToObj(index -> akkadctl(cluster, index, "autopilot", "status")
                            .stdout()
                            .strip())
                    .distinct()
                    .toList();
            return Optional.of(lines.get(0))
                    .filter(line -> lines.size() == 1 && line.contains("; history "))
                    .map(line -> line.substring(line.lastIndexOf(' ') + 1));
        });
    }

    private static Shell.Result akkadctl(TestCluster cluster, int index, String... arguments) {
        return cluster.etcdctl(index).akkadctl().run(arguments);
    }
}
