package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.it.cluster.Changes;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Form;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The page does not reassure wrongly, and its advice works when pasted. */
@SharesTheMachine
@Group.Browser
@ParameterizedClass
@EnumSource(Viewer.class)
final class PageVerdictIT {
    private final List<Integer> ports = Ports.free(3);
    private final Viewer viewer;

    PageVerdictIT(Viewer viewer) {
        this.viewer = viewer;
    }

    private String page(int index) {
        return "http://127.0.0.1:" + ports.get(index);
    }

    /** Without syncs, so that this machine's disk cannot change a verdict. */
    private TestCluster start(TestCluster cluster) {
        IntStream.range(0, 3)
                .forEach(i -> cluster.member(i).flags("--listen-page-url=" + page(i), "--unsafe-no-fsync"));
        return viewer.start(cluster);
    }

    /** In the current findings: the events keep past ones. */
    private static String awaitFindings(Browser browser, String... texts) {
        return Eventually.find(
                String.join(", ", texts),
                Duration.ofMinutes(1),
                () -> Optional.of(browser.texts(".verdict").toString())
                        .filter(shown -> Stream.of(texts).allMatch(shown::contains)));
    }

    private void paste(Browser browser) {
        viewer.environment().keySet().forEach(variable -> browser.shows("export " + variable));
        String script = browser.texts(".verdict code").stream()
                .filter(code -> code.contains("akkadctl"))
                .collect(Collectors.joining("\n"));
        Shell.run(Duration.ofMinutes(2), viewer.environment(), List.of("sh", "-ec", "PATH=$PWD/bin:$PATH\n" + script))
                .ok();
    }

    @Test
    void aFollowersPageMovesTheLeaderOffASlowDisk() throws IOException {
        try (Labs labs = Labs.create(3, "--election-timeout=3000");
                Browser browser = new Browser(viewer)) {
            TestCluster cluster = start(labs.cluster());
            int slow = cluster.leader();
            browser.open(page(slow) + "/#/lab")
                    .shows("Delay the journal")
                    .click("Delay the journal")
                    .shows("300 ms");
            Stream.of("a", "b", "c")
                    .forEach(key -> cluster.etcdctl(slow).run("put", key, "v").ok());

            paste(browser.open(page(cluster.follower())).shows("Slow disk", "akkadctl move-leader"));

            assertThat(cluster.leader()).isNotEqualTo(slow);
        }
    }

    @Test
    void theLeadersPageNamesAStuckFollowerAndAMemberGoneAfterTransfers() throws IOException {
        try (Labs labs = Labs.create(3);
                Browser browser = new Browser(viewer)) {
            TestCluster cluster = start(labs.cluster());
            for (int i = 0; i < 3; i++) {
                cluster.etcdctl()
                        .run("move-leader", new Changes(cluster).id(0, cluster.name(cluster.follower())))
                        .ok();
            }
            int leader = cluster.leader();
            int[] followers = cluster.others(leader);
            browser.open(page(leader));

            labs.fault(followers[0], "pause", Map.of("actor", "keyspace", "millis", 60_000));
            cluster.etcdctl(leader).run("put", "k", "v").ok();
            awaitFindings(browser, "Member stuck", cluster.name(followers[0]) + " does not apply");
            cluster.member(followers[1]).kill();

            assertThat(awaitFindings(browser, "Member gone", "Member stuck")).doesNotContain("keeps changing");
        }
    }

    @Test
    void aDeadLearnerAndAnExpiredCertificateAreBothListed(@TempDir Path directory) throws IOException {
        TlsFiles files =
                SelfSigned.files(directory, List.of(), Instant.parse("2020-01-01T00:00:00Z"), 1, new SecureRandom());
        try (TestCluster cluster = TestCluster.create(1).in(Form.THIS_JVM);
                Browser browser = new Browser(viewer)) {
            ClusterMember member = cluster.member(0);
            member.flags(
                    "--listen-page-url=" + page(0),
                    "--listen-client-urls=" + member.clientUrl() + ",https://127.0.0.1:" + ports.get(1),
                    "--cert-file=" + files.certificate(),
                    "--key-file=" + files.key());
            viewer.start(cluster).addLearner().kill();

            assertThat(awaitFindings(browser.open(page(0)), "Certificate expired", "Learner gone"))
                    .contains("2020-12-31");
        }
    }

    @Test
    void aPageFirstOpenedAfterACutLinksToTheOthers() throws IOException {
        try (Labs labs = Labs.create(3);
                Browser browser = new Browser(viewer)) {
            start(labs.cluster()).awaitAllUp(Duration.ofMinutes(2));
            labs.fault(0, "link", Map.of("peer", "all", "direction", "both", "lossPercent", 100));

            browser.open(page(0)).shows("m1 hears nobody", "Ask the others");

            assertThat(browser.evaluate("[...document.querySelectorAll('.verdict a')].join()")
                            .toString())
                    .contains(page(1), page(2));
        }
    }

    @Test
    void adviceOnAQuotaFullOfHistoryHealsEveryMember() throws IOException {
        try (TestCluster cluster = start(
                        TestCluster.create(3, "--quota-backend-bytes=8000000").in(Form.THIS_JVM));
                Browser browser = new Browser(viewer)) {
            Eventually.holds(
                    "a put is refused",
                    () -> cluster.etcdctl(0)
                            .runWithInput("x".repeat(700_000), "put", "k")
                            .toString()
                            .contains("space exceeded"));
            browser.open(page(0))
                    .shows(
                            "Cannot write",
                            "in 1 key. History: 6.7 MiB (90 %)",
                            "--auto-compaction-retention",
                            "alarm disarm");
            assertThat(browser.audit("verdict-no-space").text()).doesNotContain("Delete keys");

            paste(browser);

            assertThat(cluster.members())
                    .allMatch(member -> member.metric("etcd_mvcc_db_total_size_in_bytes") < 1_000_000);
            Eventually.holds(
                    "the finding ends",
                    () -> !browser.texts(".verdict").toString().contains("quota"));
            cluster.etcdctl(0).run("put", "k", "v").ok();
        }
    }
}
