package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.membership.version.Build;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The screens Now, Clients and Raft of a running cluster, in a browser. */
@SharesTheMachine
@Group.Browser
@ParameterizedClass
@EnumSource(Viewer.class)
final class PageNowIT {
    private static final ByteString VALUE = ByteString.copyFromUtf8("x".repeat(1000));

    private final List<Integer> ports = Ports.free(3);
    private final Viewer viewer;
    private final Browser browser;

    PageNowIT(Viewer viewer) throws IOException {
        this.viewer = viewer;
        browser = new Browser(viewer);
    }

    @AfterEach
    void closeBrowser() {
        browser.close();
    }

    private String page(int index) {
        return "http://127.0.0.1:" + ports.get(index);
    }

    private TestCluster start(int size) {
        TestCluster cluster = TestCluster.create(size, "--unsafe-no-fsync", "--quota-backend-bytes=8000000");
        IntStream.range(0, size).forEach(i -> cluster.member(i).flags("--listen-page-url=" + page(i)));
        viewer.start(cluster);
        cluster.members()
                .forEach(member ->
                        Eventually.holds("the page listens", () -> member.log().contains("serving the page")));
        return cluster;
    }

    private static String id(TestCluster cluster, int index) {
        return Long.toHexString(cluster.member(index).node().status().memberId());
    }

    private boolean has(String selector, String pattern) {
        return browser.texts(selector).stream().anyMatch(text -> text.matches(pattern));
    }

    private double height(String selector) {
        return browser.evaluate("document.querySelector('%s').offsetHeight".formatted(selector))
                .asDouble();
    }

    @Test
    void aHealthyClusterNamesAndLinksItsMembersInLittleSpace() {
        try (TestCluster cluster = start(3)) {
            browser.open(page(0)).shows("tolerates 1 failure", "Served by", Build.VERSION);
            Eventually.holds("no card is shown", () -> has(".status", "Healthy.*") && !has(".verdict", ".*"));

            for (int i = 0; i < 3; i++) {
                assertThat(browser.texts(".members tbody tr").get(i))
                        .contains(id(cluster, i), cluster.member(i).endpoint())
                        .containsPattern("up \\d+ (s|min)");
            }
            assertThat(browser.texts(".members .badge")).containsExactlyInAnyOrder("leader", "follower", "follower");
            assertThat(browser.texts(".members a[href='" + page(1) + "']")).containsExactly("m2");
            assertThat(browser.text()).doesNotContain("asked:", "follows", "mailbox", "this one", "Hold");
            assertThat(height("main > header")).isLessThan(45);
            browser.show("light", 390);
            assertThat(height(".members tbody tr")).isLessThan(110);
        }
    }

    @Test
    void aStartIsNoIncidentUntilItLasts() {
        try (TestCluster cluster = start(2)) {
            cluster.etcdctl(0).run("put", "k", "v").ok();
            cluster.member(1).kill();
            cluster.member(0).terminate(Duration.ofMinutes(1));
            cluster.launch(0);
            Eventually.holds("the page listens again", () -> catchThrowable(() -> HttpPage.get(page(0))) == null);
            browser.open(page(0));

            Eventually.holds("the outage is an event", () -> has(".events li", ".*Cannot write.*"));

            assertThat(browser.texts("[aria-label=Health] .mark")).containsExactly("starting", "failing");
            assertThat(browser.text()).doesNotContain("was added");
        }
    }

    @Test
    void trafficShowsInFiguresChartsAndTopClients() throws IOException {
        try (TestCluster cluster = start(1);
                Bulk bulk = viewer.connect(cluster.member(0).endpoint())) {
            browser.open(page(0)).shows("Metrics");
            IntStream.range(0, 1500).forEach(i -> bulk.put("/registry/pods/" + i % 7, VALUE));
            bulk.await();
            Eventually.holds("keys are counted", () -> has(".tile", "Keys7revision 1,501"));
            Eventually.holds("history is reclaimable", () -> has(".tile", ".* KiB live, .* MiB reclaimable"));
            Eventually.holds("requests, errors and latency are shown", () -> {
                cluster.etcdctl(0).run("get", "k", "--rev=1000000");
                return has(".tile", "Requests/s[1-9].*, [1-9]\\d* errors?")
                        && has(".tile", "Latency, p99[\\d.]+ m?s.*median [\\d.]+ m?s.*");
            });

            browser.click("Pause").shows("Resume");
            assertThat(browser.texts(".chart .scale")).hasSize(2 * 7);
            browser.hover(".chart:last-child .plot");
            Eventually.holds(
                    "a tooltip has time and values",
                    () -> has("[role=tooltip]", "\\d\\d:\\d\\d:\\d\\dlive \\d.*total \\d.*"));

            browser.press("g", "c")
                    .shows("Top clients", "127.0.0.1", "/registry/pods/")
                    .audit("clients");
        }
    }

    @Test
    void eventsNameMembersAndCompactionsAndOutliveStalls() {
        try (TestCluster cluster = start(1)) {
            browser.open(page(0)).shows("Events", "times in ");
            cluster.etcdctl(0).run("put", "k", "v").ok();
            cluster.etcdctl(0).run("compaction", "2").ok();
            String learner = cluster.etcdctl(0)
                    .run("member", "add", "new", "--learner", "--peer-urls=" + page(2))
                    .ok()
                    .split("\\s+", -1)[1];
            browser.shows("Member " + learner + " was added as a learner", "127.0.0.1:" + ports.get(2));
            cluster.etcdctl(0).run("member", "remove", learner).ok();
            browser.shows("Member " + learner + " was removed");

            for (int i = 0; i < 600; i++) {
                cluster.member(0).node().meters().pauses().note("journal write", 0, 123_000_000);
            }
            browser.open("about:blank").open(page(0)).shows("Stalls");

            assertThat(browser.texts(".events li"))
                    .allMatch(row -> row.matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d.*"))
                    .anyMatch(row -> row.endsWith("History compacted to revision 2"))
                    .noneMatch(row -> row.contains("123 ms"));
            browser.click("Stalls").shows("journal write took 123 ms");
        }
    }

    @Test
    void everyFindingIsShownAndItsCommandsWorkWhenPasted() throws IOException {
        try (TestCluster cluster = start(1)) {
            browser.open(page(0)).shows("Members");
            cluster.etcdctl(0)
                    .run("member", "add", "new", "--learner", "--peer-urls=" + page(2))
                    .ok();
            Eventually.holds(
                    "a put is refused",
                    () -> cluster.etcdctl(0)
                                    .runWithInput("x".repeat(700_000), "put", "big")
                                    .exit()
                            != 0);

            browser.shows("NOSPACE alarm raised for m1", "and 1 more finding", "alarm disarm", "Learner gone")
                    .audit("now-findings");
            assertThat(browser.texts(".verdict h2")).containsExactly("Cannot write", "Learner gone");
            assertThat(browser.texts(".members [data-severity=warning] .badge")).containsExactly("unreachable");
            List<String> commands = browser.texts(".command code");
            browser.click("Copy").shows("Copied");
            assertThat(browser.evaluate("String(getSelection())").asText()).isEqualTo(commands.get(0));

            commands.forEach(line -> Shell.run(
                            Duration.ofMinutes(1),
                            viewer.environment(),
                            List.of("sh", "-c", "PATH=$PWD/bin:$PATH\n" + line))
                    .ok());
            browser.shows("NOSPACE alarm disarmed for m1", "Ended: Cannot write");
        }
    }

    @Test
    void theLeaderLaneShowsEveryTerm() {
        try (TestCluster cluster = start(3)) {
            int first = cluster.leader();
            int second = cluster.follower();
            String leader = cluster.name(first) + ", term \\d+";
            browser.open(page(0)).shows("Metrics");
            Eventually.holds("the lane has the leader", () -> has("[aria-label=Leader] .mark", leader));

            cluster.etcdctl(first).run("move-leader", id(cluster, second)).ok();
            cluster.etcdctl(second).run("move-leader", id(cluster, first)).ok();

            Eventually.holds(
                    "the same leader has two marks",
                    () -> browser.texts("[aria-label=Leader] .mark").stream()
                                    .filter(mark -> mark.matches(leader))
                                    .distinct()
                                    .count()
                            >= 2);
        }
    }

    @Test
    void raftShowsOneMomentOnOneIndexAxis() throws IOException {
        try (TestCluster cluster = start(3);
                Bulk bulk = viewer.connect(cluster.member(cluster.leader()).endpoint())) {
            int follower = cluster.follower();
            browser.open(page(follower) + "/#/raft").shows("Logs", "Pause", "Next event", "Open a trace");
            assertThat(browser.texts("[aria-label=Messages] li")).contains("Ppre-vote", "link down");

            Set<String> moments = new HashSet<>();
            Eventually.holds("five moments under load were seen", () -> {
                IntStream.range(0, 10).forEach(i -> bulk.put("k", ByteString.EMPTY));
                bulk.await();
                List<String> rows = browser.texts(".logs p");
                rows.stream().filter(row -> row.contains("leader")).findFirst().ifPresent(leader -> {
                    moments.add(leader);
                    for (String figure : List.of("last", "commit")) {
                        assertThat(rows).allMatch(row -> index(row, figure) <= index(leader, figure));
                    }
                });
                return moments.size() >= 5;
            });

            int stopped = cluster.others(follower, cluster.leader())[0];
            cluster.member(stopped).kill();
            IntStream.range(0, 131).forEach(i -> {
                bulk.put("k", ByteString.EMPTY);
                bulk.await();
            });
            String log = "[aria-label='Log of " + cluster.name(stopped) + "']";
            Eventually.holds("its log ends before the axis", () -> has(log, ".*← [\\d,]{3,} entries behind.*"));
            assertThat(browser.audit("raft-behind").texts(log + " .cell")).isEmpty();
        }
    }

    private static long index(String row, String figure) {
        return Long.parseLong(row.replace(",", "").replaceAll(".*" + figure + " (\\d+).*", "$1"));
    }

    @Test
    void raftHoldsItsOwnReportBackAndResolvesTheRemainingSkew() {
        try (TestCluster cluster = start(1)) {
            browser.open(page(0)).shows(cluster.name(0));
            String moment = """
                    import('./moment.js').then(({ momentOf }) => {
                      const frame = (at, ends) => ({ at, members: ends.map((last, i) => ({
                        name: `m${i}`, voter: true, fresh: true,
                        report: { role: i === 1 ? 'leader' : 'follower', term: 2, terms: [2], last, commit: last },
                      })) });
                      const members = momentOf(frame(1000, LATER), frame(0, [454, 400, 400]), 'm0');
                      return members.map(({ last, commit }) => `${last}/${commit}`).join(' ');
                    })""";

            Map.of(
                            "[471, 454, 454]", "454/454 454/454 454/454",
                            "[471, 455, 457]", "454/454 457/457 457/457",
                            "[471, 460, 455]", "454/454 460/455 455/455")
                    .forEach((ends, shown) -> assertThat(browser.evaluate(moment.replace("LATER", ends))
                                    .asText())
                            .isEqualTo(shown));
        }
    }

    @Test
    void raftKnowsNoStateOfAMemberThatHasNeverReported() {
        try (TestCluster cluster = start(1)) {
            browser.open(page(0)).shows(cluster.name(0));
            String known = """
                    import('./film.js').then(({ membersAt, ofLive }) => {
                      const members = [{ name: 'seen', report: { role: 'follower', term: 2 } }, { name: 'unseen' }];
                      const film = ofLive({ now: { at: 1, self: 'seen' }, frames: [{ at: 1, members }], events: [] });
                      return membersAt(film, 1).filter(({ isKnown }) => isKnown).map(({ name }) => name).join(' ');
                    })""";

            assertThat(browser.evaluate(known).asText()).isEqualTo("seen");
        }
    }
}
