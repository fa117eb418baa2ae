package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The programs, as processes, against MinIO. */
@Group.S3
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SharesTheMachine
final class MinIoIT {
    private static MinIo server;

    private Subject subject;

    @BeforeAll
    static void startServer(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        server = new MinIo(directory);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void start() {
        subject = new Subject(TestCluster.of(1));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    @Test
    void theManualsPoliciesSufficeAndEachMissingRightIsNamed() throws IOException {
        List<String> policies = Pattern.compile("(?s)```json\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/reference/backup.md")))
                .results()
                .map(block -> block.group(1).replace("BUCKET", MinIo.BUCKET))
                .toList();
        assertThat(policies).hasSize(3);
        server.addUser("writer", policies.get(0));
        server.addUser("pruner", policies.get(1));
        server.addUser(
                "blind",
                policies.get(0)
                        .replace("s3:GetObject", "s3:PutObject")
                        .replace("s3:ListBucket", "s3:GetBucketLocation"));
        Map<String, String> writer = server.environment("writer");

        assertThat(backUp(server.environment("blind"), "PREFIX", "--no-delete").stderr())
                .contains("Error: the credentials for s3://backups/PREFIX/ lack s3:ListBucket, s3:GetObject");
        assertThat(backUp(writer, "PREFIX", "--unencrypted").stderr()).contains("lack s3:DeleteObject", "--no-delete");
        subject.put("k", "");
        Shell.Result second = backUp(writer, "PREFIX", "--no-delete", "--full-interval=1ms", "--verify-interval=1ms");
        second.ok();
        assertThat(second.stderr()).doesNotContain("warning", "failed");

        Object[] prune = {"backup", "prune", "s3://backups/PREFIX", "--keep-changes=0s", "--keep-daily=0"};
        assertThat(server.run(writer, "akkadutl", prune).stderr()).contains("permission denied");
        assertThat(server.run(server.environment("pruner"), "akkadutl", prune).ok())
                .doesNotContain("objects: 0");
        assertRestorable(writer, "PREFIX");
    }

    @Test
    void onlyANewBackupNeedsARecipientOrTheChoiceOfNone() throws IOException {
        Map<String, String> admin = server.environment(MinIo.ADMIN);
        Path file = subject.cluster().directory().resolve("backup.yml");
        Files.writeString(file, "target: s3://backups/new\nunencrypted: true\n");
        Object[] runFile = {
            "backup", "run", file, "--once", "--endpoints=" + subject.cluster().endpoints()
        };

        Shell.Result refused = backUp(admin, "new");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.stderr()).contains("needs a recipient", "--encrypt-to", "--unencrypted");
        assertThat(server.mc("ls", "--recursive", "test/backups/new/").lines())
                .singleElement()
                .asString()
                .endsWith("akkad-backup");

        server.run(admin, "akkadctl", runFile).ok();
        subject.put("later", "");
        backUp(admin, "new").ok();
        assertRestorable(admin, "new");
    }

    @Test
    void aPrivateAuthorityComesFromAFlagOrAVariable() {
        Map<String, String> environment = server.environment(MinIo.ADMIN);
        environment.put("AWS_CA_BUNDLE", "");

        assertThat(server.run(environment, "akkadutl", "backup", "list", "s3://backups/flag")
                        .stderr())
                .contains("--s3-cacert or AWS_CA_BUNDLE");
        backUp(environment, "flag", "--unencrypted", "--s3-cacert=" + server.authority())
                .ok();

        assertRestorable(server.environment(MinIo.ADMIN), "flag");
    }

    @Test
    void smallAndLargeObjectsGetTheKmsKey() {
        Random random = new Random(1);
        byte[] value = new byte[750_000];
        for (int i = 0; i < 16; i++) {
            random.nextBytes(value);
            subject.put("k" + i, Base64.getEncoder().encodeToString(value));
        }

        backUp(server.environment(MinIo.ADMIN), "kms", "--unencrypted", "--s3-kms-key-id=" + MinIo.KMS_KEY)
                .ok();

        assertThat(server.mc("stat", "--recursive", "--json", "test/backups/kms/")
                        .lines())
                .hasSizeGreaterThan(2)
                .allMatch(line -> line.contains("aws:kms:" + MinIo.KMS_KEY))
                .anyMatch(line -> line.matches(".*\"etag\":\"\\w+-2\".*"));
        assertRestorable(server.environment(MinIo.ADMIN), "kms");
    }

    /** Only the proxy knows the server's name. */
    @ParameterizedTest
    @CsvSource({"path, s3.test", "virtual, backups.s3.test"})
    void bothAddressStylesGoThroughAProxy(String style, String host) throws IOException {
        try (Tunnel proxy = new Tunnel(server.port())) {
            Map<String, String> environment = server.environment(MinIo.ADMIN);
            environment.putAll(Map.of("HTTPS_PROXY", proxy.url(), "NO_PROXY", "127.0.0.0/8"));

            backUp(
                            environment,
                            style,
                            "--unencrypted",
                            "--s3-endpoint=https://" + MinIo.DOMAIN + ":" + server.port(),
                            "--s3-addressing=" + style)
                    .ok();
            assertRestorable(environment, style);

            assertThat(proxy.requests()).containsExactly("CONNECT " + host + ":" + server.port() + " HTTP/1.1");
        }
    }

    private Shell.Result backUp(Map<String, String> environment, String prefix, String... flags) {
        return server.run(
                environment,
                "akkadctl",
                Stream.concat(
                                Stream.of(
                                        "backup",
                                        "run",
                                        "s3://backups/" + prefix,
                                        "--once",
                                        "--endpoints=" + subject.cluster().endpoints()),
                                Stream.of(flags))
                        .toArray());
    }

    private void assertRestorable(Map<String, String> environment, String prefix) {
        Path file = subject.cluster().directory().resolve("out.db");
        server.run(environment, "akkadutl", "backup", "restore", "s3://backups/" + prefix, file)
                .ok();
        assertThat(Tools.akkadutl("hashkv", file).ok()).isEqualTo(subject.hash());
    }
}
