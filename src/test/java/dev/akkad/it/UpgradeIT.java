package dev.akkad.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.check.Op;
import dev.akkad.server.config.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster changes to another release member by member, under load: nothing is lost, and no read is wrong. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
final class UpgradeIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int WRITES = 50;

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
        Path first = Release.FIRST.executable();
        try (ProcessCluster cluster = ProcessCluster.create(3, "--snapshot-count=20", "--snapshot-catchup-entries=5")) {
            cluster.members().forEach(member -> member.program(first));
            cluster.startAll();
            try (Watchers watchers = Watchers.start(cluster);
                    Load load = Load.start(cluster)) {
                load.awaitProgress(WRITES, LIMIT);
                roll(cluster, load, Program.AKKAD.executable());
                awaitProtocolOfAll(cluster);
                load.awaitProgress(WRITES, LIMIT);
                roll(cluster, load, first);
                List<Op> ops = load.stop();

                cluster.awaitSameHash(LIMIT);
                Evidence.judge(cluster, ops, watchers);
                cluster.passed();
            }
        }
    }

    private static void roll(ProcessCluster cluster, Load load, Path program) {
        for (MemberProcess member : cluster.members()) {
            assertThat(member.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);
            load.awaitProgress(WRITES, LIMIT);
            member.program(program).start(cluster.initialCluster());
            member.awaitReady();
        }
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
