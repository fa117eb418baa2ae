package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page of a cluster in trouble, in a browser. Screenshots land in target/screenshots. */
@SharesTheMachine
@Group.Browser
@AsProcesses
final class PageIT {
    private static final Map<String, String> LAST_WORDS = Map.of(
            "election", "gets the entry that it missed",
            "split-vote", "costs time, never safety",
            "stale-read", "the new value",
            "learner", "Now there are four voters");

    private final List<Integer> ports = Ports.free(3);

    private String page(int index) {
        return "http://127.0.0.1:" + ports.get(index) + "/";
    }

    private Labs start(Viewer viewer, String... flags) {
        Labs labs = Labs.create(3, flags);
        IntStream.range(0, 3)
                .forEach(i -> labs.cluster().member(i).flags("--listen-page-url=http://127.0.0.1:" + ports.get(i)));
        viewer.start(labs.cluster());
        return labs;
    }

    @ParameterizedTest
    @EnumSource
    void eachMemberSaysWhatIsWrongFromWhereItStands(Viewer viewer) throws IOException {
        // Without syncs, so that this machine's disk cannot change a verdict.
        try (Labs labs = start(viewer, "--quota-backend-bytes=4000000", "--unsafe-no-fsync");
                Browser browser = new Browser(viewer)) {
            TestCluster cluster = labs.cluster();
            browser.open(page(0))
                    .shows("Healthy", "3 of 3 voting members; tolerates 1 failure.", "is the leader", "follower");
            browser.audit("now-healthy");

            playRaft(browser, cluster.directory());
            cutOffAFollower(cluster, browser);
            holdADisk(cluster, browser);
            fillTheQuota(cluster, browser);

            cluster.member(1).kill();
            cluster.member(2).kill();
            browser.open(page(0)).shows("Cannot write", "m1 hears nobody", "m2 last answered", "--consistency=s");
            browser.press("g", "k").shows("hoard/");
            cluster.member(0).kill();
            browser.shows("No connection to m1", "Last update");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPageFirstOpenedAfterTheCutShowsWhatTheMemberLastKnew(Viewer viewer) throws IOException {
        try (Labs labs = start(viewer, "--unsafe-no-fsync", "--leader-priority=4711");
                Browser browser = new Browser(viewer)) {
            TestCluster cluster = labs.cluster();
            cluster.awaitAllUp(Duration.ofMinutes(2));
            cluster.member(1).kill();
            cluster.member(2).kill();

            browser.open(page(0)).shows("m1 hears nobody", "Ask the others", "unreachable", "was ");
            browser.evaluate("document.querySelectorAll('.members .expand').forEach(button => button.click())");

            assertThat(browser.audit("now-last-known").text())
                    .containsPattern("(?s)(4711.*){3}")
                    .containsPattern("(?s)seen \\d+ s ago.*Reported\\s+\\d+ s ago");
        }
    }

    private void cutOffAFollower(TestCluster cluster, Browser browser) throws IOException {
        int lonely = cluster.follower();
        String name = cluster.name(lonely);
        browser.open(page(lonely) + "#/lab")
                .shows("Inject a fault into " + name)
                .click("Cut");
        browser.shows("100 % lost", "Cannot write", name + " hears nobody", "look at the network of " + name);
        browser.audit("lab").press("g", "n").shows("Cannot write", "no leader").audit("now-cut-off");
        for (int other : cluster.others(lonely)) {
            browser.open(page(other)).shows("Member gone", name + " does not answer", "one more failure would stop");
        }
        browser.open(page(lonely) + "#/lab").shows("Heal everything").click("Heal everything");
        browser.shows("Healthy", "None.");
    }

    private void holdADisk(TestCluster cluster, Browser browser) throws IOException {
        browser.open(page(0) + "#/lab").shows("Inject a fault into m1").click("Delay the journal");
        browser.shows("Each write of the journal is delayed by 300 ms");
        Stream.of("a", "b", "c")
                .forEach(key -> cluster.etcdctl(0).run("put", key, "v").ok());
        browser.shows("Slow disk", "The disk of m1 is slow").click("End").shows("None.");
        browser.press("g", "a").shows("The actors of m1").click("Kill RaftMember");
        browser.shows("raft-member is killed", "Actor raft recovered").audit("actors");
        browser.press("g", "n").shows("Metrics", "raft-member is killed", "Its supervisor restarted raft");
    }

    private void playRaft(Browser browser, Path directory) throws IOException {
        browser.press("g", "r").shows("one dot for each second", "leader").audit("raft-live");
        LAST_WORDS.forEach((story, words) -> {
            browser.press("g", "n").shows("Metrics");
            browser.open(page(0) + "#/raft/" + story + "?at=1").shows("0.000 s");
            Eventually.holds(
                    story + " is stepped through",
                    () -> browser.press("]").text().contains(words));
        });
        browser.open(page(0) + "#/raft/partition?at=1").shows("The network splits");
        browser.press("]").shows("Two of five have the entry").press("]").shows("The three are a majority");
        browser.audit("raft-story");

        Path trace = directory.resolve("trace.jsonl");
        Shell.run(Duration.ofMinutes(2), Map.of(), List.of("bin/akkad", "sim", "--seed", "1", "--trace", "" + trace))
                .ok();
        browser.choose(trace).press("]").shows("start: m");

        Path ofWorld = Files.writeString(directory.resolve("world.jsonl"), """
                {"schema":1}
                {"at":0,"what":"state","who":"m1","role":"leader"}
                {"at":1000000,"what":"process","who":"worker1","text":"reads counter: nothing"}
                """);
        browser.choose(ofWorld).press("]").shows("worker1 reads counter: nothing");
    }

    private void fillTheQuota(TestCluster cluster, Browser browser) throws IOException {
        String value = "x".repeat(1_000_000);
        Eventually.holds(
                "a put is refused",
                () -> cluster.etcdctl(0)
                        .runWithInput(value, "put", "hoard/big")
                        .toString()
                        .contains("database space exceeded"));
        browser.open(page(0) + "#/now").shows("Cannot write", "Puts are refused", "hoard/", "alarm disarm");
        browser.audit("now-no-space");
    }

    /** The first of two founders has an empty store, and cannot know what the cluster holds. */
    @Test
    void showsOnlyProgressUntilItHasTheClustersState() throws IOException {
        try (TestCluster cluster = TestCluster.create(2, "--unsafe-no-fsync");
                Browser browser = new Browser()) {
            cluster.member(0).flags("--listen-page-url=http://127.0.0.1:" + ports.get(0));
            showsOnlyProgress(cluster, browser);

            cluster.startAll();
            cluster.etcdctl(0).run("put", "k", "v").ok();

            browser.shows("writes/s, revision 2");
        }
    }

    private void showsOnlyProgress(TestCluster cluster, Browser browser) throws IOException {
        cluster.launch(0);
        Eventually.holds("the page listens", () -> cluster.member(0).log().contains("serving the page"));

        browser.open(page(0)).shows("Starting", "m1 is waiting for a leader", "Start the other members");
        assertThat(browser.audit("starting").text()).doesNotContain("revision", "Healthy", "Keys", "Log in");
        assertThat(List.of("folders", "value", "history", "size", "largest", "follow", "watches", "leases"))
                .allMatch(route ->
                        HttpPage.get(page(0) + "api/" + route + "?key=YQ").status() == 503);
    }
}
