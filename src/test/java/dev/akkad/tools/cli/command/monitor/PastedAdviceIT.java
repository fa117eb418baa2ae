package dev.akkad.tools.cli.command.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Hints;
import dev.akkad.tools.backup.Tools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Advice about data directories, pasted into a shell. {@link StatusIT} does the same for the verdict. */
@SharesTheMachine
@Group.Monitoring
@AsProcesses
final class PastedAdviceIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void aDirectoryThatWasGivenAsASnapshotIsSavedAsOne() {
        Path data = directory.resolve("it's here");
        ClusterMember member = TestCluster.single(Program.AKKAD, "--data-dir=" + data);
        new Etcdctl(member.endpoint()).run("put", "k", "v").ok();
        member.terminate(LIMIT);

        Hints.run(
                Tools.akkadutl("snapshot", "restore", data, "--data-dir=" + directory.resolve("new"))
                        .stderr(),
                directory,
                "");

        assertThat(Tools.akkadutl("snapshot", "status", directory.resolve("backup.db"))
                        .ok())
                .contains(", 2, 1, ");
    }

    @Test
    void etcdsDirectoryIsReplacedByARestoredOne() {
        Path data = directory.resolve("of etcd");
        TestCluster etcd = TestCluster.of(Program.ETCD, 1, "--data-dir=" + data);
        etcd.etcdctl().run("put", "k", "v").ok();
        TestCluster akkad = TestCluster.create(Program.AKKAD, 1, "--data-dir=" + data);
        akkad.launch(0);
        assertThat(akkad.member(0).awaitEnd(LIMIT)).isOne();
        Matcher advice = Pattern.compile("(etcdctl .*?);.*(akkadutl .*akkad')")
                .matcher(akkad.member(0).log());
        assertThat(advice.find()).as(akkad.member(0).log()).isTrue();

        Hints.run(
                " ETCDCTL_ENDPOINTS=" + etcd.endpoints() + " " + advice.group(1) + "\n " + advice.group(2),
                directory,
                "");

        akkad.member(0).flags("--data-dir=" + data + ".akkad");
        assertThat(akkad.started().etcdctl().run("get", "k").ok()).isEqualTo("k\nv");
    }

    @Test
    void aWipedMemberIsAddedAgainWithAuthentication() {
        // The strict check refuses a change until the members have been connected for five seconds.
        TestCluster cluster = TestCluster.of(3, "--bcrypt-cost=4", "--strict-reconfig-check=false");
        cluster.enableAuthentication();
        ClusterMember wiped = cluster.member(2);
        wiped.kill();
        FileTree.delete(wiped.dataDirectory());
        cluster.launch(2);
        assertThat(wiped.awaitEnd(LIMIT)).isOne();
        assertThat(wiped.log()).contains("ETCDCTL_USER");

        Pattern.compile("akkadctl --endpoints=[^\"]*")
                .matcher(wiped.log())
                .results()
                .forEach(command -> Hints.run(" ETCDCTL_USER=root " + command.group(), directory, "secret"));

        wiped.flags("--initial-cluster-state=existing");
        cluster.start(2);
        cluster.etcdctl(2).run("put", "k", "v").ok();
    }
}
