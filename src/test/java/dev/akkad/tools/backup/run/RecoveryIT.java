package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members come back from a backup, each with one command. */
@Group.Backup
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses
final class RecoveryIT {
    private static final long BUMPED = 2_000_000_000L;

    @Test
    void membersThatRestoreSeparatelyFormAClusterAtABumpedRevision() {
        TestCluster cluster = TestCluster.of(3);
        try (Subject subject = new Subject(cluster)) {
            subject.putMany("k", 10);
            subject.backUpOnce();
            long last = subject.put("last", "");
            subject.backUpOnce();
            Map<String, String> keys = subject.keys();
            cluster.members().forEach(ClusterMember::kill);

            for (int i = 0; i < cluster.size(); i++) {
                assertThat(subject.recover(i, subject.target()).ok()).contains("at revision " + BUMPED);
            }
            cluster.startAll();

            assertThat(subject.keys()).isEqualTo(keys);
            assertThat(subject.akkadctl("get", "last", "--rev", last).stderr()).contains("has been compacted");
            assertThat(subject.put("next", "")).isEqualTo(BUMPED + 1);
            cluster.awaitSameHash(Subject.LIMIT);
            subject.backUpOnce();
            assertThat(akkadutl("hashkv", subject.restore()).ok()).isEqualTo(subject.hash());
        }
    }

    @Test
    void aMemberThatRestoredAnotherRevisionStaysOut() {
        TestCluster cluster = TestCluster.of(3);
        try (Subject subject = new Subject(cluster)) {
            long earlier = subject.put("k", "earlier");
            subject.backUpOnce();
            subject.put("k", "later");
            subject.backUpOnce();
            cluster.members().forEach(ClusterMember::kill);
            subject.recover(0, subject.target()).ok();
            subject.recover(1, subject.target()).ok();
            subject.recover(2, subject.target(), "--rev", earlier).ok();

            IntStream.range(0, cluster.size()).forEach(cluster::launch);

            cluster.member(0).awaitReady();
            assertThat(cluster.etcdctl(0).run("get", "k", "--print-value-only").ok())
                    .isEqualTo("later");
            Eventually.holds(
                    "the member says why",
                    Subject.LIMIT,
                    () -> cluster.member(2).log().contains("restored from another snapshot"));
            assertThat(cluster.etcdctl(2)
                            .run("get", "k", "--command-timeout=1s")
                            .exit())
                    .isNotZero();
        }
    }

    @Test
    void aSettingsFileNamesTheMemberAndItsDirectoryMustBeEmpty() throws IOException {
        TestCluster cluster = TestCluster.of(1);
        try (Subject subject = new Subject(cluster)) {
            subject.put("k", "v");
            subject.backUpOnce();
            ClusterMember member = cluster.member(0);
            member.kill();
            Path file = Files.writeString(
                    cluster.directory().resolve("akkad.yml"),
                    "name: %s\ndata-dir: %s\ninitial-advertise-peer-urls: %s\ninitial-cluster: %s\n"
                            .formatted(
                                    member.name(), member.dataDirectory(), member.peerUrl(), cluster.initialCluster()));
            Object[] restore = {"backup", "restore", subject.target(), "--config-file", file, "--bump-revision=0"};
            assertThat(akkadutl(restore).stderr()).contains("not empty");
            FileTree.delete(member.dataDirectory());

            akkadutl(restore).ok();
            cluster.start(0);

            assertThat(subject.keys()).isEqualTo(Map.of("k", "v"));
            assertThat(subject.revision()).isEqualTo(2);
        }
    }
}
