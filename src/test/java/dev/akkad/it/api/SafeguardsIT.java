package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A safeguard that fails says so, and takes no other with it. */
@Group.Monitoring
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class SafeguardsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBadKeyOrAuthorityKeepsNoRevocationOut(boolean isKey) throws IOException {
        Pki pki = new Pki(directory, "ca");
        Pki.Pair own = pki.issue("member");
        Pki.Pair leaver = pki.issue("leaver");
        Path trusted = Files.copy(pki.certificate(), directory.resolve("trusted.pem"));
        Path list = pki.revoke(directory.resolve("revoked.pem"));
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        TestCluster cluster = start(url, own, trusted, list);
        Path bad = isKey ? own.key() : trusted;
        byte[] good = Files.readAllBytes(bad);
        Files.copy(leaver.key(), bad, StandardCopyOption.REPLACE_EXISTING);
        put(url, pki, leaver).ok();

        pki.revoke(list, leaver);

        assertThat(put(url, pki, leaver).exit()).isNotZero();
        awaitFinding(cluster, "TLS files rejected", "client_tls");
        Files.write(bad, good);
        Eventually.holds(
                "the finding ends",
                Subject.LIMIT,
                () -> Tools.akkadctl(cluster.endpoints(), "status").exit() == 0);
    }

    @Test
    void aBadRevocationListKeepsNoNewAuthorityOut() throws IOException {
        Pki old = new Pki(directory, "old");
        Pki next = new Pki(directory, "next");
        Pki.Pair own = old.issue("member");
        Pki.Pair client = next.issue("client");
        Path trusted = Files.copy(old.certificate(), directory.resolve("trusted.pem"));
        Path list = old.revoke(directory.resolve("revoked.pem"));
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        TestCluster cluster = start(url, own, trusted, list);
        assertThat(put(url, old, client).exit()).isNotZero();

        Files.writeString(list, "half written");
        Files.write(trusted, Files.readAllBytes(next.certificate()), StandardOpenOption.APPEND);

        put(url, old, client).ok();
        awaitFinding(cluster, "TLS files rejected", "client_tls");
    }

    private static TestCluster start(String url, Pki.Pair own, Path trusted, Path list) {
        TestCluster cluster = TestCluster.create(
                1,
                "--cert-file=" + own.certificate(),
                "--key-file=" + own.key(),
                "--trusted-ca-file=" + trusted,
                "--client-cert-auth",
                "--client-crl-file=" + list);
        cluster.member(0).flags("--listen-client-urls=" + cluster.member(0).clientUrl() + "," + url);
        cluster.startAll();
        return cluster;
    }

    private static Shell.Result put(String url, Pki authority, Pki.Pair client) {
        return Tools.akkadctl(
                url,
                "put",
                "k",
                "",
                "--cacert",
                authority.certificate(),
                "--cert",
                client.certificate(),
                "--key",
                client.key());
    }

    @Test
    void aFailingAuditLogAndRejectedLimitsAreFindingsOnEveryMember() throws IOException {
        Path limits = Files.writeString(directory.resolve("limits.yaml"), "");
        TestCluster cluster = TestCluster.create(3);
        cluster.member(0).flags("--audit-log=/dev/full", "--client-limits=" + limits);
        cluster.started().etcdctl(0).run("put", "k", "").ok();

        Files.writeString(limits, "- {client: batch, cals-per-second: 1}");

        awaitFinding(cluster, "Audit log fails", "audit_log");
        awaitFinding(cluster, "Limits rejected", "client_limits");
    }

    private static void awaitFinding(TestCluster cluster, String title, String guard) {
        String judge = cluster.member(cluster.size() - 1).endpoint();
        Eventually.holds(
                title,
                Subject.LIMIT,
                () -> Tools.akkadctl(judge, "status").stdout().contains(title));
        assertThat(HttpPage.get(cluster.member(0).clientUrl() + "/metrics").body())
                .contains("akkad_guard_failing{guard=\"" + guard + "\"} 1");
    }
}
