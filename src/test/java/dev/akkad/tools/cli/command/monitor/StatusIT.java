package dev.akkad.tools.cli.command.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Form;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.Decorators;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.store.Tampering;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code akkadctl status} against real members. Its advice is pasted into a shell. */
@SharesTheMachine
@Group.Monitoring
@AsProcesses
final class StatusIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int WARNING = 7;
    private static final int FAILING = 8;

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();

    /** Without syncs, so that this machine's disk cannot change a verdict. */
    private static TestCluster create(int size) {
        return TestCluster.create(size, "--unsafe-no-fsync", "--bcrypt-cost=4", "--quota-backend-bytes=4000000")
                .in(Form.THIS_JVM);
    }

    private Shell.Result akkadctl(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
        try {
            int exit = Akkadctl.run(
                    "akkadctl",
                    List.of(arguments),
                    environment,
                    new Io(InputStream.nullInputStream(), both, both, false));
            return new Shell.Result(List.of(arguments), exit, out.toString(StandardCharsets.UTF_8), "", Duration.ZERO);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void at(String endpoints) {
        environment.put("ETCDCTL_ENDPOINTS", endpoints);
    }

    private String awaitStatus(int exit, String text, String... flags) {
        String[] arguments =
                Stream.concat(Stream.of("status"), Stream.of(flags)).toArray(String[]::new);
        try {
            return Eventually.find(
                    text,
                    LIMIT,
                    () -> Optional.of(akkadctl(arguments))
                            .filter(result -> result.exit() == exit)
                            .map(Shell.Result::stdout)
                            .filter(out -> out.replaceAll("\\s+", " ").contains(text)));
        } catch (AssertionError e) {
            throw new AssertionError(akkadctl(arguments).toString(), e);
        }
    }

    private void paste(String status) {
        Shell.run(LIMIT, environment, shell(status)).ok();
    }

    private static List<String> shell(String status) {
        String script =
                status.lines().filter(line -> line.startsWith(" ".repeat(6))).collect(Collectors.joining("\n"));
        assertThat(script).contains("akkadctl");
        return List.of("sh", "-ec", "PATH=$0/bin:$PATH\n" + script, Program.CHECKOUT.toString());
    }

    private void enableAuth() {
        akkadctl("user", "add", "root:secret").ok();
        akkadctl("user", "add", "reader:word").ok();
        akkadctl("auth", "enable").ok();
    }

    /** Adds a client URL with TLS, and advertises only that. */
    private static String addTls(ClusterMember member, Path certificate, Path key) {
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        member.flags(
                "--listen-client-urls=" + member.clientUrl() + "," + url,
                "--advertise-client-urls=" + url,
                "--cert-file=" + certificate,
                "--key-file=" + key);
        return url;
    }

    @Test
    void withoutAMajorityAPasswordGivesTheVerdictAndNothingElse() {
        Path audit = directory.resolve("audit.jsonl");
        try (TestCluster cluster = create(3)) {
            cluster.member(0).flags("--audit-log=" + audit);
            cluster.startAll();
            at(cluster.endpoints());
            assertThat(awaitStatus(0, "Healthy: 3 of 3")).contains("m1", "m2", "m3", "leader", "follower");
            awaitStatus(0, "\"kind\":\"healthy\"", "-w", "json");
            enableAuth();
            assertThat(akkadctl("backup", "forget", "--user=reader:word").stdout())
                    .contains("permission denied");
            awaitStatus(0, "Healthy", "--user=reader:word");

            cluster.member(2).kill();
            at(cluster.member(0).endpoint());
            assertThat(akkadctl("status", "--user=reader:word").stdout())
                    .as("at once")
                    .doesNotContain("Healthy")
                    .contains("! m3");
            cluster.member(1).kill();
            at(cluster.endpoints());
            String status = awaitStatus(FAILING, "m1 hears nobody", "--user=reader:word");
            assertThat(status.lines()).allMatch(line -> line.length() <= 80);

            for (String user : List.of("reader:wrong", "root:", "stranger:word", "")) {
                Shell.Result refused = akkadctl("status", "--user=" + user);
                assertThat(refused.exit()).isOne();
                assertThat(refused.stdout())
                        .contains(user.isEmpty() ? "user name is empty" : "authentication failed")
                        .doesNotContain("m1");
            }
            Eventually.holds(
                    "failed logins are audited", () -> contentOf(audit.toFile()).contains("authentication failed"));
        }
    }

    @Test
    void adviceOnSpaceWorksWithTlsAndUsersBesideAStoppedMember() throws IOException {
        Pki pki = new Pki(Files.createDirectory(directory.resolve("it's here")), "ca");
        Pki.Pair pair = pki.issue("member");
        try (TestCluster cluster = create(3)) {
            List<String> urls = cluster.members().stream()
                    .map(member -> addTls(
                            member.flags("--trusted-ca-file=" + pki.certificate()), pair.certificate(), pair.key()))
                    .toList();
            at(cluster.started().endpoints());
            Eventually.holds(
                    "a put is refused",
                    () -> akkadctl("put", "k", "x".repeat(700_000)).stdout().contains("space exceeded"));
            int follower = cluster.follower();
            enableAuth();
            cluster.member(follower).kill();

            at(urls.get(cluster.others(follower)[0]));
            environment.put("ETCDCTL_CACERT", pki.certificate().toString());
            String[] flags = {"--cert=" + pair.certificate(), "--key=" + pair.key(), "--user=root:secret"};
            String status = awaitStatus(FAILING, "Member gone", flags);
            assertThat(status).contains("in 1 key. History:").doesNotContain("secret", "Delete keys");
            environment.put("ETCDCTL_PASSWORD", "secret");
            paste(status.substring(0, status.indexOf("Member gone")));

            environment.remove("ETCDCTL_PASSWORD");
            assertThat(awaitStatus(WARNING, "Member gone", flags)).doesNotContain("quota");
            akkadctl("put", "k", "x".repeat(700_000), flags[0], flags[1], flags[2])
                    .ok();
        }
    }

    @Test
    void aLearnerJudgesAndADeadOneIsRemovedAsAdvised() {
        try (TestCluster cluster = create(1).started()) {
            ClusterMember learner = cluster.addLearner();
            at(learner.endpoint());
            awaitStatus(0, "as seen by " + learner.name());
            learner.kill();

            at(cluster.member(0).endpoint());
            paste(awaitStatus(WARNING, "Learner gone"));
            awaitStatus(0, "Healthy");
            at(learner.endpoint() + "," + cluster.member(0).endpoint());
            assertThat(awaitStatus(WARNING, "Endpoint fails")).doesNotContain("Healthy");
        }
    }

    @Test
    void aLostVoterIsReplacedAsAdvised() throws IOException {
        try (TestCluster cluster = create(3).started()) {
            at(cluster.endpoints());
            int lost = cluster.follower();
            cluster.member(lost).kill();

            replace(cluster, lost, awaitStatus(WARNING, "member replace"));

            awaitStatus(0, "Healthy: 3 of 3");
        }
    }

    @Test
    void aCorruptMemberIsReplacedAsAdvisedWithAuthentication() throws IOException {
        try (TestCluster cluster = create(3)) {
            cluster.members().forEach(member -> member.flags("--corrupt-check-time=1s"));
            at(cluster.started().endpoints());
            int wrong = cluster.follower();
            akkadctl("put", "k", "right").ok();
            cluster.enableAuthentication();
            cluster.member(wrong).terminate(LIMIT);
            Tampering.changeValue(cluster.member(wrong).dataDirectory(), "k", "wrong");
            cluster.start(wrong);

            String status = awaitStatus(FAILING, "After the replacement, end the alarm", "--user=root:secret");
            cluster.member(wrong).terminate(LIMIT);
            environment.put("ETCDCTL_PASSWORD", "secret");
            replace(cluster, wrong, status);

            cluster.etcdctl().run("put", "after", "v").ok();
            assertThat(cluster.etcdctl(wrong).run("get", "k").ok()).isEqualTo("k\nright");
        }
    }

    /** Pastes the advice, and starts the member on an empty directory once it is expected. */
    private void replace(TestCluster cluster, int stopped, String status) throws IOException {
        File output = directory.resolve("output").toFile();
        ProcessBuilder builder = new ProcessBuilder(shell(status))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output);
        builder.environment().putAll(environment);
        Process advice = builder.start();
        try {
            Eventually.holds(
                    "it waits for the member",
                    LIMIT,
                    () -> !advice.isAlive() || contentOf(output).contains("to start"));
            assertThat(advice.isAlive()).as(contentOf(output)).isTrue();
            FileTree.delete(cluster.member(stopped).dataDirectory());
            cluster.member(stopped).flags("--initial-cluster-state=existing");
            cluster.start(stopped);

            assertThat(Shell.ends(advice, LIMIT)).as(contentOf(output)).isTrue();
            assertThat(advice.exitValue()).as(contentOf(output)).isZero();
        } finally {
            Shell.destroy(advice);
        }
    }

    @Test
    void aMemberThatCannotStartSaysWhy() {
        try (TestCluster cluster = create(3)) {
            cluster.launch(0);
            at(cluster.endpoints());
            awaitStatus(FAILING, "Starting: This member answers no client yet");
            try (TestCluster other = create(1).started()) {
                at(environment.get("ETCDCTL_ENDPOINTS") + "," + other.member(0).endpoint());
                assertThat(awaitStatus(WARNING, "belongs to another cluster")).contains("Check the endpoints");
            }
        }
    }

    /** The same flags give both clusters the same id, as two recoveries on one member do. */
    @Test
    void anEndpointOfAnotherHistoryIsNamed() {
        String peerUrl = "http://127.0.0.1:" + Ports.free(1).get(0);
        String[] flags = {"--initial-advertise-peer-urls=" + peerUrl, "--initial-cluster=m1=" + peerUrl};
        try (TestCluster first = create(1);
                TestCluster second = create(1)) {
            first.member(0).flags(flags);
            second.member(0).flags(flags);
            at(first.started().endpoints() + "," + second.started().endpoints());

            assertThat(awaitStatus(WARNING, "belongs to another history"))
                    .contains("docs/repair/lost-data.md")
                    .doesNotContain("After a recovery");
        }
    }

    @Test
    void aStartingMemberNamesItsHistory() {
        // This holds the start for good. A missing majority would not: after a clean stop, a member needs no leader.
        BehaviorDecorator withoutKeyspace = new BehaviorDecorator() {
            @Override
            public <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
                return kind == ActorKind.KEYSPACE ? Behaviors.ignore() : behavior;
            }
        };
        try (TestCluster cluster = create(1).started()) {
            at(cluster.endpoints());
            awaitStatus(0, "was founded empty");
            String history = Long.toHexString(cluster.member(0).node().history());
            cluster.member(0).terminate(LIMIT);
            cluster.member(0).decoratedBy(Decorators.ofActors(withoutKeyspace));
            cluster.launch(0);

            assertThat(awaitStatus(FAILING, "it is opening the store", "-w", "json"))
                    .contains("\"history\":\"" + history + "\"");
        }
    }

    @Test
    void aBackupReportsWithoutAKeyAndCanBeGivenUp() {
        try (TestCluster cluster = create(1).started()) {
            at(cluster.endpoints());
            akkadctl("backup", "run", directory.toString(), "--once", "--stale-after=0")
                    .ok();
            assertThat(awaitStatus(0, "Healthy")).doesNotContain("backup");
            akkadctl("backup", "run", directory.toString(), "--once", "--stale-after=1ms")
                    .ok();
            paste(awaitStatus(WARNING, "Backup stale"));
            assertThat(awaitStatus(0, "Healthy")).doesNotContain("backup");

            try (var backup = cluster.etcdctl().akkadctl().start("backup", "run", directory.toString())) {
                assertThat(awaitStatus(0, "The last reported backup is")).contains("revision 1,");
                assertThat(backup.output()).doesNotContain("warning");
            }
        }
    }

    @Test
    void anotherMembersCertificateIsAnnouncedUntilItIsRenewed() throws IOException {
        TlsFiles files = issueForAYear(360);
        try (TestCluster cluster = create(2)) {
            ClusterMember member = cluster.member(1);
            addTls(member, files.certificate(), files.key());
            at(cluster.started().member(0).endpoint());
            awaitStatus(WARNING, "client port of m2 expires in 4 days");
            assertThat(MetricsPage.of(member).sum("akkad_certificate_expiry_timestamp_seconds")
                            - Instant.now().getEpochSecond())
                    .isBetween(4 * 86_400.0, 5 * 86_400.0);

            issueForAYear(370);
            member.server().reloadCertificates();
            awaitStatus(FAILING, "client port of m2 expired 5 days ago");
            issueForAYear(0);
            awaitStatus(0, "Healthy");
        }
    }

    private TlsFiles issueForAYear(int daysAgo) throws IOException {
        Files.deleteIfExists(directory.resolve("cert.pem"));
        return SelfSigned.files(
                directory, List.of(), Instant.now().minus(Duration.ofDays(daysAgo)), 1, new SecureRandom());
    }

    @Test
    void etcdIsNeverCalledHealthy() {
        try (TestCluster cluster = TestCluster.of(Program.ETCD, 2)) {
            at(cluster.endpoints());
            String status = awaitStatus(WARNING, "Not judged");
            assertThat(status).contains("leader", "follower").doesNotContain("Healthy");
            paste(status);
            assertThat(akkadctl("backup", "run", directory.toString(), "--once").ok())
                    .doesNotContain("warning");
            cluster.member(1).kill();
            awaitStatus(FAILING, "no leader");
        }
    }
}
