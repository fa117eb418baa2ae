package dev.akkad.it.process;

import static dev.akkad.it.process.PeerTlsIT.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Tools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peer URLs of every scheme, alone and mixed. */
@Timeout(540)
@SharesTheMachine
@Group.Network
@AsProcesses
final class PeerUrlsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--listen-peer-urls=http://127.0.0.1:0",
                "--listen-peer-urls=http://127.0.0.1:0 --advertise-client-urls=http://127.0.0.1:0",
                "--listen-peer-urls=http://127.0.0.1:0 --initial-advertise-peer-urls=http://127.0.0.1:0",
                "--listen-peer-urls=https://127.0.0.1:0 --peer-auto-tls",
                "--listen-peer-urls=unix://DIR/peer:0 --initial-advertise-peer-urls=unix://DIR/peer:0"
            })
    void aLoneMemberStartsAndRestarts(String flags) {
        try (TestCluster cluster = TestCluster.create(1)) {
            ClusterMember member = cluster.member(0)
                    .flags(flags.replace("DIR", directory.toString()).split(" "));
            for (int start = 0; start < 2; start++) {
                member.start("");
                member.awaitReady();
                put(cluster, 0, "v");
                assertThat(member.terminate(LIMIT)).isZero();
            }
        }
    }

    /** A member that joins always starts from a snapshot. */
    @ParameterizedTest
    @ValueSource(strings = {"unix", "unixs"})
    void membersOnSocketsFoundJoinAndRestart(String scheme) {
        Consumer<ClusterMember> onSocket =
                member -> member.peersOverSocket(scheme + "://" + directory.resolve(member.name()))
                        .flags("--peer-auto-tls");
        try (TestCluster cluster = TestCluster.create(2, "--strict-reconfig-check=false")) {
            cluster.members().forEach(onSocket);
            cluster.startAll();
            put(cluster, 0, "founded");
            onSocket.accept(cluster.enlarge());
            add(cluster, 2);
            put(cluster, 1, "added");
            cluster.start(2);
            put(cluster, 2, "joined");

            cluster.members().forEach(ClusterMember::kill);
            cluster.startAll();

            put(cluster, 1, "restarted");
            cluster.awaitSameHash(LIMIT);
        }
    }

    @Test
    void anHttpsMemberJoinsAnHttpOneWithoutAdvertisingAUrl() {
        try (TestCluster cluster = TestCluster.of(1, "--peer-auto-tls")) {
            ClusterMember added = cluster.enlarge().peersOverTls();
            add(cluster, 1);

            added.flags("--peer-auto-tls", "--initial-cluster=" + cluster.initialCluster())
                    .start("");
            added.awaitReady();

            put(cluster, 1, "joined");
            assertThat(added.log().lines())
                    .anySatisfy(line -> assertThat(line)
                            .contains("established TCP streaming connection with remote peer", "stream Message")
                            .contains(id(cluster.member(0)), id(added)));
        }
    }

    @Test
    void peersMoveToHttpsAndBackOneAtATime() {
        try (TestCluster cluster = withCertificates(3).started()) {
            String founders = cluster.initialCluster();
            for (ClusterMember member : cluster.members()) {
                restart(member.flags("--peer-client-cert-auth"), founders);
            }
            assertThat(Tools.akkadctl(cluster.endpoints(), "status").stdout()).contains("Peer port open");
            roll(cluster, founders, ClusterMember::peersOverTls);
            assertThat(Tools.akkadctl(cluster.endpoints(), "status").stdout()).doesNotContain("Peer port open");

            List<String> refusals =
                    cluster.members().stream().map(PeerTlsIT::refusals).toList();
            restart(cluster.member(0), founders);
            put(cluster, 0, "restarted");
            assertThat(PeerTlsIT.refusals(cluster.member(2)))
                    .as("the http URLs of --initial-cluster are not dialled")
                    .isEqualTo(refusals.get(2));

            roll(cluster, founders, ClusterMember::peersInPlainText);
        }
    }

    /** Earlier releases took the scheme from the listener, whatever the membership said. */
    @Test
    void membersThatTurnedToHttpsWithoutAnUpdateFindEachOther() {
        try (TestCluster cluster = withCertificates(2).started()) {
            cluster.members().forEach(member -> member.peersOverTls().terminate(LIMIT));

            cluster.startAll();

            put(cluster, 0, "v");
            cluster.awaitAllUp(LIMIT);
        }
    }

    /** Its store still has the http URL, and so do its peers. */
    @Test
    void aMemberMovesToHttpsWhileItIsDown() {
        try (TestCluster cluster = withCertificates(3).started()) {
            String founders = cluster.initialCluster();
            ClusterMember moved = cluster.member(2);
            String id = id(moved);
            assertThat(moved.terminate(LIMIT)).isZero();
            put(cluster, 0, "down");
            cluster.etcdctl(0)
                    .run(
                            "member",
                            "update",
                            id,
                            "--peer-urls=" + moved.peersOverTls().peerUrl())
                    .ok();

            moved.start(founders);
            moved.awaitReady();

            put(cluster, 2, "moved");
            cluster.awaitSameHash(LIMIT);
        }
    }

    private TestCluster withCertificates(int size) {
        Pki authority = new Pki(directory, "peers");
        Pki.Pair pair = authority.issue("member");
        return TestCluster.create(
                size,
                "--peer-cert-file=" + pair.certificate(),
                "--peer-key-file=" + pair.key(),
                "--peer-trusted-ca-file=" + authority.certificate());
    }

    private static void roll(TestCluster cluster, String founders, Consumer<ClusterMember> change) {
        for (ClusterMember member : cluster.members()) {
            change.accept(member);
            cluster.etcdctl()
                    .run("member", "update", id(member), "--peer-urls=" + member.peerUrl())
                    .ok();
            restart(member, founders);
            for (int through = 0; through < cluster.size(); through++) {
                put(cluster, through, member.peerUrl());
            }
        }
        cluster.awaitSameHash(LIMIT);
        cluster.awaitAllUp(LIMIT);
    }

    private static void restart(ClusterMember member, String founders) {
        assertThat(member.terminate(LIMIT)).isZero();
        member.start(founders);
        member.awaitReady();
    }

    private static void add(TestCluster cluster, int index) {
        ClusterMember added = cluster.member(index);
        cluster.etcdctl(0)
                .run("member", "add", added.name(), "--peer-urls=" + added.peerUrl())
                .ok();
    }

    private static String id(ClusterMember member) {
        String line = HttpPage.get(member.clientUrl() + "/metrics")
                .lines("etcd_server_id")
                .get(0);
        return line.substring(line.indexOf('"') + 1, line.lastIndexOf('"'));
    }
}
