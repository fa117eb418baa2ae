package dev.akkad.embed;

import static dev.akkad.embed.Jetcd.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.embed.jetcd.Etcd;
import dev.akkad.embed.jetcd.EtcdCluster;
import dev.akkad.embed.jetcd.EtcdClusterExtension;
import dev.akkad.embed.jetcd.EtcdContainer;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.cluster.Member;
import io.grpc.NameResolverRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests in the style of jetcd-test and jetcd-launcher, with our imports. */
@ExtendWith(UnpackagedEngine.class)
@SharesTheMachine
@Group.Embedding
final class JetcdMigrationIT {
    @RegisterExtension
    static final EtcdClusterExtension ETCD =
            EtcdClusterExtension.builder().withNodes(3).withPrefix("a-").build();

    private static ClientBuilder target(String name) {
        return Client.builder().target("cluster://" + name);
    }

    private static void assertUnavailable(String name, String reason) {
        try (Jetcd client =
                new Jetcd(target(name).waitForReady(false).retryMaxAttempts(0).build())) {
            assertThatThrownBy(client::all)
                    .hasStackTraceContaining("UNAVAILABLE")
                    .hasStackTraceContaining(reason);
        }
    }

    @Test
    void aClientFindsTheClusterByItsName() {
        try (Client client = target(ETCD.clusterName()).build()) {
            assertThat(await(client.getClusterClient().listMember()).getMembers())
                    .extracting(Member::getName)
                    .containsExactlyInAnyOrder("a-etcd0", "a-etcd1", "a-etcd2");
        }
        assertThat(EtcdClusterExtension.cluster(ETCD.clusterName())).isSameAs(ETCD.cluster());
        assertThat(NameResolverRegistry.getDefaultRegistry().asFactory().getDefaultScheme())
                .isNotEqualTo("cluster");
    }

    @Test
    void dataAndPortsSurviveEveryKindOfStop() {
        List<URI> endpoints = ETCD.clientEndpoints();
        try (Jetcd client = new Jetcd(target(ETCD.clusterName()).build())) {
            client.put("k", "v");

            ETCD.cluster().stop();
            assertUnavailable(ETCD.clusterName(), "StatusRuntimeException");
            ETCD.cluster().start();
            ETCD.restart(0, TimeUnit.SECONDS);
            EtcdContainer second = ETCD.cluster().containers().get(1);
            second.stop();
            assertThat(ETCD.cluster().containers())
                    .map(EtcdContainer::isRunning)
                    .containsExactly(true, false, true);
            second.start();

            assertThat(client.all()).containsExactly("k=v");
            assertThat(ETCD.clientEndpoints()).isEqualTo(endpoints);
        }
    }

    @Test
    void withoutAMountAClientFindsTheClusterEmptyAfterARestart() throws InterruptedException {
        try (EtcdCluster etcd = Etcd.builder().withMountedDataDirectory(false).build();
                Jetcd client = new Jetcd(target(etcd.clusterName()).build())) {
            etcd.start();
            client.put("k", "v");

            etcd.restart(0, TimeUnit.SECONDS);

            assertThat(client.all()).isEmpty();
        }
    }

    @Test
    void thePeerEndpointsOfAnotherClusterCanBeAdded() {
        try (EtcdCluster etcd = Etcd.builder().build();
                EtcdCluster other = Etcd.builder().build();
                Client client = target(etcd.clusterName()).build()) {
            etcd.start();

            Member added = await(client.getClusterClient().addMember(other.peerEndpoints(), true))
                    .getMember();

            assertThat(added.getPeerURIs()).isEqualTo(other.peerEndpoints());
        }
    }

    @Test
    void aNameMustMeanOneStartedCluster() {
        Etcd.Builder builder = Etcd.builder().withClusterName("twin");
        try (EtcdCluster one = builder.build();
                EtcdCluster two = builder.build()) {
            assertThatThrownBy(one::clientEndpoints).hasMessage("the cluster twin is not started");
            one.start();
            two.start();
            assertUnavailable("twin", "2 started clusters are named twin");
        }
        assertUnavailable("twin", "no started cluster is named twin");
    }

    @Test
    void eachMemberTakesItsCertificateFromTheClassPath(@TempDir Path directory) throws IOException {
        Pki pki = new Pki(directory, "ca");
        Path jar = directory.resolve("certificates.jar");
        issue(pki, "etcd0", directory.resolve("ssl/cert"));
        try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            issue(pki, "etcd1", zip.getPath("ssl/cert"));
        }
        String jwt = "jwt,pub-key=/etc/ssl/etcd/server.pem,priv-key=/etc/ssl/etcd/server-key.pem,sign-method=ES256";
        URL[] classPath = {directory.toUri().toURL(), jar.toUri().toURL()};
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader resources = new URLClassLoader(classPath, own);
                EtcdCluster etcd = Etcd.builder()
                        .withNodes(2)
                        .withSsl(true)
                        .withAdditionalArgs("--auth-token", jwt)
                        .build()) {
            assertThatThrownBy(etcd::start).hasMessage("withSsl(true) needs ssl/cert/etcd0.pem on the class path");
            Thread.currentThread().setContextClassLoader(resources);
            etcd.start();

            ClientBuilder trusting = target(etcd.clusterName())
                    .sslContext(tls -> tls.trustManager(pki.certificate().toFile()));
            for (EtcdContainer other : etcd.containers()) {
                other.stop();
                try (Jetcd client = new Jetcd(trusting.build())) {
                    assertThat(client.all(true)).isEmpty();
                }
                other.start();
            }
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    private static void issue(Pki pki, String member, Path directory) throws IOException {
        Pki.Pair pair = pki.issue(member, "DNS:" + member, "serverAuth");
        Files.createDirectories(directory);
        Files.copy(pair.certificate(), directory.resolve(member + ".pem"));
        Files.copy(pair.key(), directory.resolve(member + "-key.pem"));
    }

    @Test
    void whatNeedsDockerIsNamedInAWarning() {
        List<String> warnings = new ArrayList<>();
        Logger host = Logger.getLogger("dev.akkad");
        host.setFilter(line -> warnings.add(line.getLevel() + " " + line.getMessage()));
        try {
            EtcdClusterExtension.builder()
                    .withImage("etcd:v3.4")
                    .withNetwork(new Object())
                    .withUser("1000");
        } finally {
            host.setFilter(null);
        }

        assertThat(warnings).hasSize(3).allMatch(line -> line.matches("WARNING with.* has no effect without Docker.*"));
    }
}
