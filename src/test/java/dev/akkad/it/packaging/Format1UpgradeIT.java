package dev.akkad.it.packaging;

import static dev.akkad.it.packaging.UpgradeIT.LIMIT;
import static dev.akkad.it.packaging.UpgradeIT.WRITES;
import static dev.akkad.it.packaging.UpgradeIT.rollThereAndBack;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.version.Build;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** As {@link UpgradeIT}, from releases of format 1. The data is migrated, so the way back replaces each member. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Upgrade
@AsProcesses
final class Format1UpgradeIT {
    @TempDir
    Path hosts;

    @Test
    void rollsFromTheFirstReleasesPackageToThisOneAndBack() {
        Path first = Release.FIRST.deb();
        rollThereAndBack(
                false,
                member -> {
                    root(member).install(first);
                    root(member).editSettings();
                    member.program(root(member).launcher())
                            .environment(
                                    "AKKAD_CACHE_DIR",
                                    root(member).resolve("var/cache/akkad").toString());
                },
                member -> assertThat(root(member).install(Dist.PACKAGE)).doesNotContain("downgrading"),
                replacing(member -> assertThat(root(member).install(first))
                        .contains("going back from " + Build.VERSION + " to 0.1.0~SNAPSHOT")));
    }

    @Test
    void rollsFromTheSecondReleaseToThisOneUnderAutopilotAndBack() {
        Path second = Release.SECOND.executable();
        rollThereAndBack(
                true,
                member -> member.program(second),
                member -> member.program(Program.AKKAD.executable()),
                replacing(member -> member.program(second)));
    }

    private static BiConsumer<TestCluster, Load> replacing(Consumer<ClusterMember> downgrade) {
        return (cluster, load) -> replaceEach(cluster, load, downgrade);
    }

    private PackageRoot root(ClusterMember member) {
        return new PackageRoot(hosts.resolve(member.name()));
    }

    private static void replaceEach(TestCluster cluster, Load load, Consumer<ClusterMember> downgrade) {
        Changes changes = new Changes(cluster);
        for (int i = 0; i < cluster.size(); i++) {
            ClusterMember member = cluster.member(i);
            int other = cluster.others(i)[0];
            load.around(() -> assertThat(member.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED));
            load.awaitProgress(WRITES, LIMIT);
            downgrade.accept(member);
            assertRefusesItsDirectory(cluster, member);
            changes.remove(other, member);
            FileTree.delete(member.dataDirectory());
            changes.begin(member.flags("--initial-cluster-state=existing"), other)
                    .awaitReady();
            load.spread();
            load.awaitProgress(WRITES, LIMIT);
        }
    }

    private static void assertRefusesItsDirectory(TestCluster cluster, ClusterMember member) {
        try {
            Map<Path, String> before = FileTree.hashes(member.dataDirectory());
            member.start(cluster.initialCluster());
            assertThat(member.awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(member.log()).contains(member.dataDirectory() + " is not akkad's");
            assertThat(FileTree.hashes(member.dataDirectory())).isEqualTo(before);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
