package dev.akkad.tools.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A backup outlives the credentials that it began with. */
@AlsoOnEtcd
@Group.Backup
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses
final class RenewalIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aNewAuthorityAndNewCertificatesNeedNoRestart() throws IOException {
        Path authority = directory.resolve("ca.pem");
        Path certificate = directory.resolve("both.pem");
        Path key = directory.resolve("both.key");
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        TestCluster cluster = TestCluster.create(
                1,
                "--cert-file=" + certificate,
                "--key-file=" + key,
                "--trusted-ca-file=" + authority,
                "--client-cert-auth");
        ClusterMember member = cluster.member(0);
        member.flags("--listen-client-urls=" + member.clientUrl() + "," + url);
        try (Subject subject = new Subject(cluster)) {
            RunningCommand backup = null;
            for (String name : List.of("old", "new")) {
                Pki pki = new Pki(directory, name);
                Pki.Pair pair = pki.issue("backup");
                Files.copy(pki.certificate(), authority, StandardCopyOption.REPLACE_EXISTING);
                Files.copy(pair.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
                Files.copy(pair.key(), key, StandardCopyOption.REPLACE_EXISTING);
                cluster.start(0);
                if (backup == null) {
                    backup = new RunningCommand(
                            url,
                            "backup",
                            "run",
                            subject.target(),
                            "--changes-interval=50ms",
                            "--cacert",
                            authority,
                            "--cert",
                            certificate,
                            "--key",
                            key);
                }
                long revision = subject.put(name, "");

                awaitStored(backup, subject, revision);
                member.kill();
            }
        }
    }

    /** Each leased key makes the backup open a stream, to ask for its TTL. */
    @Test
    void anExpiredTokenAndANewPasswordDoNotEndTheWatch() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "first\n");
        Path secret = Files.writeString(directory.resolve("jwt.key"), "a secret of thirty-two characters");
        try (Subject subject = new Subject(
                TestCluster.of(1, "--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,ttl=2s,priv-key=" + secret))) {
            String lease = Long.toHexString(subject.grant(3600));
            subject.akkadctl("role", "add", "root").ok();
            for (String user : List.of("root", "backup")) {
                subject.akkadctl("user", "add", user + ":first").ok();
                subject.akkadctl("user", "grant-role", user, "root").ok();
            }
            subject.akkadctl("auth", "enable").ok();
            RunningCommand backup = new RunningCommand(
                    subject.cluster().endpoints(),
                    "backup",
                    "run",
                    subject.target(),
                    "--changes-interval=50ms",
                    "--user=backup",
                    "--password-file",
                    password);
            backup.awaitOutput("stored a snapshot");
            Instant expired = Instant.now().plusSeconds(5);
            long[] revision = {1};
            backup.await("tokens have expired under leased writes", () -> {
                String granted = subject.akkadctl("--user=root:first", "lease", "grant", "3600")
                        .ok()
                        .split(" ", -1)[1];
                subject.akkadctl("--user=root:first", "put", "k", "", "--lease", granted)
                        .ok();
                revision[0]++;
                return Instant.now().isAfter(expired);
            });
            awaitStored(backup, subject, revision[0]);
            assertThat(backup.output()).doesNotContain("failed");

            subject.cluster()
                    .etcdctl()
                    .runWithInput("second\n", "--user=root:first", "user", "passwd", "backup", "--interactive=false")
                    .ok();
            Files.writeString(password, "second\n");
            subject.akkadctl("--user=root:first", "put", "k", "", "--lease", lease)
                    .ok();

            awaitStored(backup, subject, revision[0] + 1);
        }
    }

    private static void awaitStored(RunningCommand backup, Subject subject, long revision) {
        backup.await(
                "revision " + revision + " is stored",
                () -> Tools.akkadutl("backup", "list", subject.target())
                        .stdout()
                        .contains(" to " + revision + ","));
    }
}
