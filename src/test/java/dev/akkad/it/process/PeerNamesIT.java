package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which certificates of the same authority peers accept, and members that have no certificate. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Network
@AsProcesses
final class PeerNamesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private static ClusterMember secure(ClusterMember member, Pki authority, Pki.Pair server, Pki.Pair client) {
        return member.peersOverTls()
                .flags(
                        "--peer-cert-file=" + server.certificate(),
                        "--peer-key-file=" + server.key(),
                        "--peer-client-cert-file=" + client.certificate(),
                        "--peer-client-key-file=" + client.key(),
                        "--peer-client-cert-auth",
                        "--peer-trusted-ca-file=" + authority.certificate());
    }

    /**
     * The first member requires a common name, the second a host name, and both have the CRL. The server certificates
     * are not valid for clients, so the members could not connect without their separate client certificates.
     */
    @Test
    void aPeerWithAWrongNameOrARevokedCertificateIsRejected() {
        Pki authority = new Pki(directory, "peers");
        Pki.Pair server = authority.issue("server", "IP:127.0.0.1,DNS:member.example", "serverAuth");
        Pki.Pair client = authority.issue("member", "IP:127.0.0.1,DNS:member.example", "clientAuth");
        Pki.Pair lost = authority.issue("lost", "IP:127.0.0.1,DNS:member.example", "clientAuth");
        Pki.Pair other = authority.issue("other", "IP:127.0.0.1,DNS:other.example", "clientAuth");
        Path list = authority.revoke(directory.resolve("peers.crl"));
        try (TestCluster cluster = TestCluster.create(4)) {
            ClusterMember first = secure(cluster.member(0), authority, server, client)
                    .flags("--peer-crl-file=" + list, "--peer-cert-allowed-cn=member,lost,server");
            ClusterMember second = secure(cluster.member(1), authority, server, client)
                    .flags("--peer-crl-file=" + list, "--peer-cert-allowed-hostname=member.example,else.example");
            ClusterMember third = secure(cluster.member(2), authority, server, lost);
            ClusterMember stranger = secure(cluster.member(3), authority, server, other);
            List<ClusterMember> members = List.of(first, second, third);
            members.forEach(member -> member.start(urls(members)));
            members.forEach(ClusterMember::awaitReady);
            for (int i = 0; i < 3; i++) {
                PeerTlsIT.put(cluster, i, "v" + i);
            }

            stranger.start(urls(List.of(first, second, stranger)));
            awaitRefusal("CN=other is not allowed", first, second);
            assertThat(stranger.log()).doesNotContain("ready to serve");
            stranger.kill();

            third.kill();
            authority.revoke(list, lost);
            third.start(urls(members));
            // It may receive from the others, which connect with valid certificates; its own connections are rejected.
            awaitRefusal("revoked", first, second);
            PeerTlsIT.put(cluster, 0, "without it");
        }
    }

    private static String urls(List<ClusterMember> members) {
        return members.stream()
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
    }

    private static void awaitRefusal(String reason, ClusterMember... members) {
        for (ClusterMember member : members) {
            Eventually.holds(
                    member.name() + " says of somebody: " + reason,
                    LIMIT,
                    () -> PeerTlsIT.refusals(member).contains(reason));
        }
    }

    @Test
    void membersWithoutCertificatesMakeTheirOwn() {
        try (TestCluster cluster = TestCluster.create(2, "--peer-auto-tls")) {
            cluster.members().forEach(ClusterMember::peersOverTls);
            cluster.startAll();
            PeerTlsIT.put(cluster, 0, "from one");
            PeerTlsIT.put(cluster, 1, "from the other");

            cluster.awaitSameHash(LIMIT);
            for (ClusterMember member : cluster.members()) {
                assertThat(member.dataDirectory().resolve("fixtures/peer")).isNotEmptyDirectory();
                assertThat(PeerTlsIT.refusals(member)).isEmpty();
            }
        }
    }
}
