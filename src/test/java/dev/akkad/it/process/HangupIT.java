package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SIGHUP reloads the certificates and the log level, and does not end a member. */
@Timeout(360)
@SharesTheMachine
@AsProcesses
@Group.Lifecycle
final class HangupIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private ClusterMember member;

    @BeforeEach
    void create() {
        cluster = TestCluster.create(Program.AKKAD, 1);
        // The tests themselves may run under nohup.
        member = cluster.member(0).tracedBy(List.of("env", "--default-signal=HUP"));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void certificatesAreReloadedEvenIfTheirFilesLookUnchanged() throws IOException {
        Pki authority = new Pki(directory, "authority");
        Path pem = directory.resolve("member.pem");
        overwrite(pem, text(authority.issue("first")));
        String url = "https://" + member.endpoint();
        member.peersOverTls().flags("--listen-client-urls=" + url, "--advertise-client-urls=" + url);
        member.flags("--cert-file=" + pem, "--key-file=" + pem, "--peer-cert-file=" + pem, "--peer-key-file=" + pem);
        cluster.start(0);

        overwrite(pem, text(authority.issue("second")));
        assertBothPortsPresent("first");
        hangUp();
        awaitLines(2, "reloaded certificates");
        assertBothPortsPresent("second");

        overwrite(pem, "broken");
        for (int signals = 1; signals <= 2; signals++) {
            hangUp();
            awaitLines(2 * signals, "keeping the previous ones");
            assertBothPortsPresent("second");
        }
    }

    @Test
    void theLogLevelFollowsTheFileUnlessThatIsInvalid() throws IOException {
        Path file = Files.writeString(directory.resolve("akkad.yaml"), settings("info"));
        member.flags("--config-file=" + file);
        cluster.start(0);

        Files.writeString(file, settings("loud"));
        hangUp();
        awaitLines(1, "keeping the log level");
        assertThat(member.log()).doesNotContain("\"level\":\"debug\"");

        Files.writeString(file, settings("debug"));
        hangUp();
        awaitLines(1, "the log level is debug");
        cluster.etcdctl().run("put", "k", "v").ok();
        awaitLines(1, "\"level\":\"debug\"");
    }

    @Test
    void aSignalDuringTheStartIsHandledAndAPipeIsNotReadAgain() throws IOException {
        Path pipe = directory.resolve("pipe");
        Shell.run(LIMIT, Map.of(), List.of("mkfifo", pipe.toString())).ok();
        member.flags("--config-file=" + pipe);
        cluster.launch(0);

        // Opens once the member reads its settings.
        try (Writer writer = Files.newBufferedWriter(pipe)) {
            hangUp();
            writer.write(settings("info"));
        }

        awaitLines(1, "is not a regular file");
        member.awaitReady();
    }

    @Test
    void underNohupTheMemberSaysThatItCannotReload() {
        member.tracedBy(List.of("nohup"));
        cluster.start(0);

        hangUp();

        cluster.etcdctl().run("put", "k", "v").ok();
        assertThat(member.log()).contains("SIGHUP will not reload");
    }

    private String settings(String level) {
        return """
                data-dir: %1$s
                listen-client-urls: %2$s
                advertise-client-urls: %2$s
                listen-peer-urls: %3$s
                initial-advertise-peer-urls: %3$s
                initial-cluster: default=%3$s
                log-level: %4$s
                """.formatted(member.dataDirectory(), member.clientUrl(), member.peerUrl(), level);
    }

    private void hangUp() {
        Shell.signal("HUP", member.pid());
    }

    private void awaitLines(int count, String text) {
        Eventually.holds(
                text,
                LIMIT,
                () -> member.log().lines().filter(line -> line.contains(text)).count() >= count);
    }

    private void assertBothPortsPresent(String name) {
        for (int port : List.of(member.clientPort(), member.peerPort())) {
            List<String> command = List.of(Judges.openssl().toString(), "s_client", "-connect", "127.0.0.1:" + port);
            assertThat(Shell.run(LIMIT, Map.of(), command).stdout()).containsPattern("subject=CN ?= ?" + name);
        }
    }

    private static String text(Pki.Pair pair) throws IOException {
        return Files.readString(pair.certificate()) + Files.readString(pair.key());
    }

    /** Keeps the size, time and inode. */
    private static void overwrite(Path file, String text) throws IOException {
        Files.writeString(file, text + "\n".repeat(8192 - text.length()));
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }
}
