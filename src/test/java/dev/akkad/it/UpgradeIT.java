package dev.akkad.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.check.Op;
import dev.akkad.member.Build;
import dev.akkad.server.config.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster changes to another release's package member by member, under load: nothing is lost, and no read is wrong.
 */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
final class UpgradeIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int WRITES = 50;

    @TempDir
    Path hosts;

    @BeforeEach
    void onlyAkkadHasEarlierReleases() {
        assumeTrue(Program.underTest() == Program.AKKAD);
    }

    /**
     * The log is compacted so early that a restarted member needs a snapshot, mostly from a leader of the other
     * release.
     */
    @Test
    void rollsFromTheFirstReleaseToThisOneAndBack() {
        Path first = Release.FIRST.deb();
        try (ProcessCluster cluster = ProcessCluster.create(3, "--snapshot-count=20", "--snapshot-catchup-entries=5")) {
            cluster.members().forEach(member -> {
                root(member).install(first);
                root(member).editSettings();
                member.program(root(member).launcher())
                        .environment(
                                "AKKAD_CACHE_DIR",
                                root(member).resolve("var/cache/akkad").toString());
            });
            cluster.startAll();
            try (Watchers watchers = Watchers.start(cluster);
                    Load load = Load.start(cluster)) {
                load.awaitProgress(WRITES, LIMIT);
                assertThat(roll(cluster, load, Dist.PACKAGE)).noneMatch(said -> said.contains("downgrading"));
                awaitProtocolOfAll(cluster);
                load.awaitProgress(WRITES, LIMIT);
                assertThat(roll(cluster, load, first))
                        .allMatch(said -> said.contains("going back from " + Build.VERSION + " to 0.1.0~SNAPSHOT"));
                List<Op> ops = load.stop();

                cluster.awaitSameHash(LIMIT);
                Evidence.judge(cluster, ops, watchers);
                cluster.passed();
            }
        }
    }

    private PackageRoot root(MemberProcess member) {
        return new PackageRoot(hosts.resolve(member.name()));
    }

    /** Stops and starts each member as systemd would for the package's scripts; returns what each dpkg printed. */
    private List<String> roll(ProcessCluster cluster, Load load, Path deb) {
        List<String> said = new ArrayList<>();
        for (MemberProcess member : cluster.members()) {
            assertThat(member.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);
            said.add(root(member).install(deb));
            load.awaitProgress(WRITES, LIMIT);
            member.start(cluster.initialCluster());
            member.awaitReady();
        }
        return said;
    }

    /** From here on members may write what only this release reads, if a client asks for such a thing. */
    private static void awaitProtocolOfAll(ProcessCluster cluster) {
        for (MemberProcess member : cluster.members()) {
            Eventually.holds(
                    member.name() + " hears that all speak this release's protocol",
                    LIMIT,
                    () -> member.log().contains("\"protocol\":\"SECOND\""));
        }
    }
}
