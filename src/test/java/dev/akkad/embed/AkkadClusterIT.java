package dev.akkad.embed;

import static dev.akkad.embed.Jetcd.await;
import static dev.akkad.embed.Jetcd.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Cluster;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.netty.GrpcSslContexts;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged artifact, through jetcd: starting, settings and the changes that a test makes to the data. */
@ExtendWith(UnpackagedEngine.class)
@SharesTheMachine
@Group.Embedding
final class AkkadClusterIT {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    @Tier.Check
    void everyMemberServesAtOnce(int size) {
        try (AkkadCluster etcd = AkkadCluster.start(size);
                Jetcd client = Jetcd.of(etcd)) {
            client.put("k", "v");

            assertThat(etcd.connectString().split(","))
                    .hasSize(size)
                    .allMatch(url -> url.startsWith("http://127.0.0.1:"));
            assertThat(await(client.client().getClusterClient().listMember()).getMembers())
                    .flatMap(member -> member.getClientURIs())
                    .containsExactlyInAnyOrderElementsOf(etcd.clientEndpoints());
            for (AkkadMember member : etcd.members()) {
                try (Jetcd own = Jetcd.of(member)) {
                    assertThat(own.all()).containsExactly("k=v");
                }
                assertThat(etcd.log()).anyMatch(line -> line.contains(member.name() + " info raft recovered"));
            }
            assertThat(etcd.log()).noneMatch(line -> line.contains(" error "));
        }
    }

    @Test
    void aClosedClusterFreesItsPortsAndKeepsItsLog() {
        AkkadCluster etcd = AkkadCluster.start(3);
        etcd.leader().pause(Duration.ofHours(1));
        etcd.close();
        etcd.close();

        for (URI endpoint : etcd.clientEndpoints()) {
            assertThatThrownBy(() -> new Socket(endpoint.getHost(), endpoint.getPort()).close())
                    .hasMessageContaining("refused");
        }
        assertThat(etcd.log()).isNotEmpty();
        assertThatThrownBy(etcd::heal).isInstanceOf(IllegalStateException.class).hasMessage("the cluster is closed");
    }

    @ParameterizedTest
    @CsvSource({
        "--no-such-flag, flag provided but not defined: -no-such-flag",
        "--listen-client-urls=http://127.0.0.1:2379, cannot be set for an embedded cluster",
        "-data-dir, cannot be set for an embedded cluster",
        "--election-timeout=1, should be at least as 5 times"
    })
    void aWrongFlagIsNamed(String flag, String text) {
        assertThatThrownBy(() ->
                        AkkadCluster.builder().withAdditionalArgs(List.of(flag)).start())
                .isInstanceOf(AkkadException.class)
                .hasMessageContaining(text);
    }

    @Test
    void aCertificateThatIsMissingIsNamed() {
        AkkadCluster.Builder builder = AkkadCluster.builder()
                .withAdditionalArgs(List.of("--cert-file", "missing.pem", "--key-file=missing.key"));

        assertThatThrownBy(builder::start).isInstanceOf(AkkadException.class).hasMessageContaining("missing.pem");
    }

    @Test
    void tlsTakesOneSwitch() throws SSLException {
        try (AkkadCluster etcd =
                        AkkadCluster.builder().withNodes(3).withSsl(true).start();
                Jetcd client = new Jetcd(Client.builder()
                        .endpoints(etcd.clientEndpoints())
                        .authority("localhost")
                        .sslContext(GrpcSslContexts.forClient()
                                .trustManager(etcd.caCertificate())
                                .build())
                        .build())) {
            client.put("k", "v");

            assertThat(client.all()).containsExactly("k=v");
            assertThat(etcd.clientEndpoints()).extracting(URI::getScheme).containsOnly("https");
        }
    }

    @Test
    void theAuthorityIsAFileUntilTheEnd() throws IOException, CertificateException {
        AkkadCluster etcd = AkkadCluster.builder().withSsl(true).start();
        try (etcd;
                InputStream pem = Files.newInputStream(etcd.caCertificateFile())) {
            assertThat(CertificateFactory.getInstance("X.509").generateCertificate(pem))
                    .isEqualTo(etcd.caCertificate());
        }

        assertThat(etcd.caCertificateFile()).doesNotExist();
    }

    @Test
    void aFixedPortInUseIsNamedAndServesOnceItIsFree() {
        List<Integer> ports = Ports.free(2);
        AkkadCluster.Builder both = AkkadCluster.builder().withNodes(2).withPorts(ports.get(0), ports.get(1));
        try (AkkadCluster holder =
                        AkkadCluster.builder().withPorts(ports.get(1)).start();
                Jetcd client = Jetcd.of(holder)) {
            client.put("k", "v");
            assertThatThrownBy(both::start)
                    .isInstanceOf(AkkadException.class)
                    .hasMessage("cannot listen on 127.0.0.1:" + ports.get(1) + ": Address already in use");
        }

        try (AkkadCluster etcd = both.start();
                Jetcd client = Jetcd.of(etcd)) {
            assertThat(etcd.clientEndpoints()).extracting(URI::getPort).isEqualTo(ports);
            assertThat(client.all()).isEmpty();
        }
    }

    @Test
    void portsAndNamesMustFitTheMembers() {
        assertThatThrownBy(() -> AkkadCluster.builder().withPorts(65536)).hasMessageContaining("0..65535");
        assertThatThrownBy(AkkadCluster.builder().withNodes(3).withPorts(0)::start)
                .hasMessageContaining("3, one per member");
        assertThatThrownBy(AkkadCluster.builder().withNodes(2).withMemberNames(place -> "same")::start)
                .hasMessageStartingWith("name: same");
        assertThatThrownBy(AkkadCluster.builder().withMemberNames(place -> "a,b")::start)
                .hasMessageStartingWith("name: a,b");
    }

    @Test
    void passwordsAreCheapUnlessAFlagSaysOtherwise() {
        try (AkkadCluster etcd = AkkadCluster.builder()
                .withNodes(2)
                .withAdditionalArgs("--log-level=debug")
                .withMemberArgs(place -> place == 0 ? List.of() : List.of("--bcrypt-cost=10"))
                .start()) {
            assertThat(etcd.log())
                    .anyMatch(line -> line.contains("m1 debug flags") && line.contains("bcrypt-cost=4,"))
                    .anyMatch(line -> line.contains("m2 debug flags") && line.contains("bcrypt-cost=10,"));
        }
    }

    @Test
    void aDataDirectoryOutlivesItsCluster(@TempDir Path directory) {
        AkkadCluster.Builder builder = AkkadCluster.builder().withNodes(3).withDataDirectory(directory);
        try (AkkadCluster first = builder.start();
                Jetcd client = Jetcd.of(first)) {
            client.put("k", "v");
            first.leader().restart();
            assertThatThrownBy(builder::start)
                    .isInstanceOf(AkkadException.class)
                    .hasMessageContaining("is in use");
        }

        try (AkkadCluster second = builder.start();
                Jetcd client = Jetcd.of(second)) {
            assertThat(client.all()).containsExactly("k=v");
        }
        assertThatThrownBy(builder.withNodes(1)::start).hasMessageContaining("an embedded cluster of this size");
    }

    @Test
    void aLeaseEndsOnRequestAndItsKeysGoAtOneRevision() {
        try (AkkadCluster etcd = AkkadCluster.start(3);
                Jetcd client = Jetcd.of(etcd)) {
            long lease = await(client.client().getLeaseClient().grant(3600)).getID();
            PutOption leased = PutOption.builder().withLeaseId(lease).build();
            await(client.client().getKVClient().put(bytes("a"), bytes("1"), leased));
            await(client.client().getKVClient().put(bytes("b"), bytes("2"), leased));
            long revision = client.put("c", "3");
            List<String> deleted = deletions(client, revision + 1);

            etcd.expireLease(lease);

            assertThat(client.all(true)).containsExactly("c=3");
            Eventually.holds("both deletions are seen", () -> deleted.size() == 2);
            assertThat(deleted).containsExactly("a@" + (revision + 1), "b@" + (revision + 1));
            assertThatThrownBy(() -> etcd.expireLease(lease))
                    .isInstanceOf(AkkadException.class)
                    .hasMessageContaining("no lease");
        }
    }

    private static List<String> deletions(Jetcd client, long from) {
        List<String> deleted = new CopyOnWriteArrayList<>();
        WatchOption all = WatchOption.builder()
                .withRange(bytes("\0"))
                .withRevision(from)
                .withNoPut(true)
                .build();
        client.client().getWatchClient().watch(bytes("\0"), all, response -> {
            for (WatchEvent event : response.getEvents()) {
                deleted.add(event.getKeyValue().getKey().toString(UTF_8) + "@"
                        + event.getKeyValue().getModRevision());
            }
        });
        return deleted;
    }

    @Test
    void resetRemovesEverythingAndRevisionsCountOn() {
        try (AkkadCluster etcd = AkkadCluster.builder()
                        .withNodes(3)
                        .withAdditionalArgs(List.of("--bcrypt-cost=4"))
                        .start();
                Jetcd client = Jetcd.of(etcd.members().get(0))) {
            long revision = client.put("k", "v");
            List<Long> leases =
                    IntStream.range(0, 1500)
                            .mapToObj(i -> client.client().getLeaseClient().grant(3600))
                            .toList()
                            .stream()
                            .map(granted -> await(granted).getID())
                            .toList();
            Auth auth = client.client().getAuthClient();
            await(auth.roleAdd(bytes("root")));
            await(auth.userAdd(bytes("root"), bytes("secret")));
            await(auth.userGrantRole(bytes("root"), bytes("root")));
            await(auth.authEnable());
            etcd.members().get(1).kill();
            etcd.isolate(etcd.members().get(2));
            etcd.loseAnswers(5);

            etcd.reset();

            assertThat(client.all()).isEmpty();
            assertThat(await(auth.userList()).getUsers()).isEmpty();
            assertThat(await(auth.roleList()).getRoles()).isEmpty();
            for (long lease : List.of(leases.get(0), leases.get(1499))) {
                assertThatThrownBy(() -> await(client.client().getLeaseClient().revoke(lease)))
                        .hasMessageContaining("lease not found");
            }
            assertThat(client.put("k", "again")).isEqualTo(revision + 2);
            List<String> deleted = deletions(client, revision);
            Eventually.holds("the deletion is in the history", () -> deleted.equals(List.of("k@" + (revision + 1))));
        }
    }

    @Test
    void resetMakesRoomInAFullQuota() {
        try (AkkadCluster etcd = AkkadCluster.builder()
                        .withAdditionalArgs(List.of("--quota-backend-bytes=100000"))
                        .start();
                Jetcd client = Jetcd.of(etcd)) {
            String value = "v".repeat(30_000);
            assertThatThrownBy(() -> IntStream.range(0, 5).forEach(i -> client.put("k", value)))
                    .hasMessageContaining("database space exceeded");

            etcd.reset();

            client.put("k", value);
            client.put("k", value);
            assertThat(await(client.client().getMaintenanceClient().listAlarms())
                            .getAlarms())
                    .isEmpty();
        }
    }

    @Test
    void resetRemovesAddedMembersAndRestoresPeerUrls() {
        try (AkkadCluster etcd = AkkadCluster.builder()
                        .withNodes(3)
                        .withAdditionalArgs(List.of("--strict-reconfig-check=false"))
                        .start();
                Jetcd client = Jetcd.of(etcd)) {
            Cluster cluster = client.client().getClusterClient();
            Map<Long, List<URI>> founders = peerUrls(cluster);
            long moved = founders.keySet().iterator().next();
            await(cluster.updateMember(moved, List.of(URI.create("http://moved.invalid:2380"))));
            await(cluster.addMember(founders.get(moved), true));
            await(cluster.addMember(List.of(URI.create("http://voter.invalid:2380"))));

            etcd.reset();

            assertThat(peerUrls(cluster)).isEqualTo(founders);
        }
    }

    private static Map<Long, List<URI>> peerUrls(Cluster cluster) {
        return await(cluster.listMember()).getMembers().stream()
                .collect(Collectors.toMap(Member::getId, Member::getPeerURIs));
    }

    @Test
    void aSingleMemberIsResetAfterALearnerButNotAfterAVoter() {
        try (AkkadCluster etcd = AkkadCluster.start();
                Jetcd client = Jetcd.of(etcd)) {
            Cluster cluster = client.client().getClusterClient();
            List<URI> added = List.of(URI.create("http://added.invalid:2380"));
            await(cluster.addMember(added, true));
            etcd.reset();
            assertThat(peerUrls(cluster)).hasSize(1);

            await(cluster.addMember(added));

            assertThatThrownBy(etcd::reset).isInstanceOf(AkkadException.class).hasMessageContaining("never start");
        }
    }
}
