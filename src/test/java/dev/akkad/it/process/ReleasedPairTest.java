package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Form;
import dev.akkad.it.cluster.PairStates;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.BackupFile;
import dev.akkad.tools.backup.storage.WitnessFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A pair's records keep their meaning. In the sample, a1 took over, a2 rejoined, and a1 took over again and trimmed its
 * log. Each folder has a data directory and the witness of its moment. The peers' URLs are sockets that do not exist.
 * {@code ReleasedSiteIT} runs both members of a released pair.
 */
@Group.PairOperations
final class ReleasedPairTest {
    private static final long A1 = 0x3a423268330edcc0L;
    private static final long A2 = 0x25ff0dea82124389L;

    private final TestCluster cluster = TestCluster.create(1, "--election-timeout=100", "--heartbeat-interval=20")
            .in(Form.THIS_JVM);
    private final ClusterMember member = cluster.member(0);
    private final Path root = cluster.directory();

    @BeforeEach
    void unpack() {
        String sample = "src/test/resources/released-sites/pair.tar.gz";
        Shell.run(Duration.ofMinutes(1), Map.of(), List.of("tar", "xf", sample, "-C", root.toString()))
                .ok();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void start(String folder) throws IOException {
        Files.move(root.resolve(folder + "/data"), member.dataDirectory());
        member.flags("--witness-file=" + root.resolve(folder + "/witness.yml"));
        cluster.launch(0);
    }

    private void assertServesAlone(long survivor, long absent, String value) {
        member.awaitReady();
        PairStates.awaitState(member, "one copy");
        assertThat(member.node().pair().orElseThrow()).isInstanceOfSatisfying(PairStatus.OneCopy.class, status -> {
            assertThat(List.of(status.survivor(), status.absent())).containsExactly(survivor, absent);
            assertThat(status.takeover().map(PairStatus.Takeover::revision)).contains(2L);
        });
        assertThat(Tools.akkadctl(member.endpoint(), "get", "k").lines()).containsExactly("k", value);
    }

    @Test
    void aPairedMemberClaimsItsLastPairing() throws IOException {
        start("paired");

        assertServesAlone(A2, A1, "paired");
        assertThat(root.resolve("paired/witness/c8ce009ca032f26b/16")).hasContent(Long.toHexString(A2));
    }

    @Test
    void aSurvivorGoesOnAlone() throws IOException {
        start("alone");

        assertServesAlone(A1, A2, "alone");
    }

    @Test
    void aMemberWhosePeerHasClaimedWaits() throws IOException {
        start("stale");

        PairStates.awaitState(member, "waiting: CLAIM_LOST");
    }

    @Test
    void aFenceStopsTheSurvivor() throws IOException {
        Files.writeString(root.resolve("alone/witness/c8ce009ca032f26b/9223372036854775807"), "fence\n");
        start("alone");

        assertThat(member.awaitEnd(PairStates.LIMIT)).isNotZero();
        assertThat(member.log()).contains("forced, restored");
    }

    @Test
    void theMarkerNamesTheHistory() throws Exception {
        WitnessClient witness = new WitnessClient(WitnessFile.open(root.resolve("alone/witness.yml")));

        long history =
                witness.readMarker(0xc8ce009ca032f26bL).join().orElseThrow().history();

        assertThat(Tools.akkadutl("lineage", "show", root.resolve("alone/data")).ok())
                .contains(Long.toHexString(history));
    }

    /** Its keys protect nothing. */
    @Test
    void anOperatorsDirectoryPassesAChangedWitnessOn() throws Exception {
        Path prod = root.resolve("prod");
        Files.writeString(prod.resolve("witness.yml"), "s3-region: other\n", StandardOpenOption.APPEND);

        assertThat(Tools.akkadutl("update", prod).ok()).doesNotContain("warning", "kept", "deleted");
        assertThat(BackupFile.read(prod.resolve("n2/witness.yml")).flags())
                .containsOnlyKeys("s3-region", "s3-credentials");
    }
}
