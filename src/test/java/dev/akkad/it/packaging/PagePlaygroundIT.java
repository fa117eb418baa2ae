package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.process.LocalProcess;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/start/playground.md by clicks, with the command that it prints. */
@SharesTheMachine
@Group.Browser
final class PagePlaygroundIT {
    private static final String COMMAND = "bin/akkad local ";
    private static final Pattern LEADER = Pattern.compile("(n\\d) is the leader");

    @Test
    void aLearnerSeesAnElectionAQuorumAPartitionAndAKilledActor(@TempDir Path directory) throws IOException {
        String flags = Files.readAllLines(Path.of("docs/start/playground.md")).stream()
                .filter(line -> line.startsWith(COMMAND))
                .findFirst()
                .orElseThrow()
                .substring(COMMAND.length())
                .replace("--ephemeral ", "");
        try (LocalProcess local = LocalProcess.start(directory, Ports.freePairs(3), flags.split(" ", -1));
                Browser browser = new Browser()) {
            local.awaitReady(3);
            browser.open(local.url("playground"));
            elect(browser);
            loseTheQuorum(browser);
            partition(browser);
            killAnActor(browser);
            assertThat(new Etcdctl(local.endpoint(0))
                            .run("get", "playground/", "--prefix")
                            .ok())
                    .contains("playground/");
        }
    }

    @Test
    void aPairTakesOverWaitsAndRejoins(@TempDir Path directory) throws IOException {
        try (LocalProcess local = LocalProcess.start(directory, Ports.freePairs(2), "--lab", "--pair");
                Browser browser = new Browser()) {
            local.awaitReady(2);
            browser.open(local.url("playground"))
                    .shows("either member may fail", "no claim")
                    .audit("playground-pair");

            choose(browser, "n1").click("Crash").shows("One copy", "claimed by n2", "n2 has won the claim");
            choose(browser, "n2").click("Write").shows("n2 acknowledged put").audit("playground-one-copy");

            browser.click("Crash").shows("n2 has crashed");
            choose(browser, "n1").click("Restart").shows("Waiting", "n2 owns the claim");
            Eventually.holds("n1 serves its console", () -> isListening(URI.create(local.url("page"))));
            browser.open(local.url("page"))
                    .shows("Waiting", "may have gone on alone", "Forcing")
                    .audit("pair-waiting");

            browser.open(local.url("playground")).shows("claimed by n2");
            choose(browser, "n2").click("Restart").shows("a voter again", "either member may fail");
            browser.click("Cut off").shows("One copy").click("Reconnect").shows("either member may fail");
            browser.click("Actors").shows("PairKeeper").audit("playground-pair-actors");
            browser.open(local.url("page")).shows("took over, and goes on without", "n1 rejoined the pair");
        }
    }

    @Test
    void oneTabFollowsOneClusterAfterAnother(@TempDir Path directory) throws IOException {
        int basePort = Ports.freePairs(3);
        List<Boolean> arePairs = List.of(false, true, true, false);
        try (Browser browser = new Browser()) {
            for (int i = 0; i < arePairs.size(); i++) {
                boolean isPair = arePairs.get(i);
                String[] flags = (isPair ? "--lab --pair" : "--lab").split(" ", -1);
                try (LocalProcess local = LocalProcess.start(directory.resolve("run" + i), basePort, flags)) {
                    local.awaitReady(isPair ? 2 : 3);
                    (i == 0 ? browser.open(local.url("playground")) : browser.awaitReload())
                            .shows(isPair ? "either member may fail" : "3 of 3 members", "Start the client");

                    assertThat(browser.texts(".member .name")).hasSize(isPair ? 2 : 3);
                    assertThat(browser.texts(".witness .name")).hasSize(isPair ? 1 : 0);
                    assertThat(browser.text()).doesNotContain("claimed by", "crashed", "behind", "lost");
                    awaitReadBack(browser.click("Start the client"), 3);
                    browser.shows(", 0 lost").mark();
                    choose(browser, "n1").click("Crash").shows(isPair ? "claimed by n2" : "n1 has crashed");
                }
                browser.shows("The playground does not answer");
            }
        }
    }

    @Test
    void membersAreDrawnAsTheyAreAlsoAfterAReload(@TempDir Path directory) throws IOException {
        try (LocalProcess local = LocalProcess.start(directory, Ports.freePairs(3), "--lab");
                Browser browser = new Browser()) {
            local.awaitReady(3);
            browser.open(local.url("playground")).shows("3 of 3 members");
            // As the first in the list, it would be found before the new leader.
            String first = new Etcdctl(local.endpoint(0))
                    .run("endpoint", "status")
                    .ok()
                    .split(", ", -1)[1];
            String all = String.join(",", local.endpoint(0), local.endpoint(1), local.endpoint(2));
            new Etcdctl(all).run("move-leader", first).ok();
            awaitDrawn(browser, ".status", "n1 is the leader");
            aPausedLeaderIsNotNamedBesideANewOne(browser);
            aSilentMemberIsNotStarting(browser);
            aCrashedMemberKeepsItsLogAndItsDelay(browser);
            aPausedJournalSaysSo(browser);
        }
    }

    private static JsonNode scene(Browser browser) {
        return browser.evaluate("fetch('api/scene').then(answer => answer.json())")
                .path("members");
    }

    private static void act(Browser browser, String action, String request) {
        String script = "fetch('api/%s', { method: 'POST', headers: { 'Content-Type': 'application/json' },"
                + " body: JSON.stringify(%s) }).then(answer => answer.status)";
        assertThat(browser.evaluate(script.formatted(action, request)).asInt()).isEqualTo(200);
    }

    private static void aPausedLeaderIsNotNamedBesideANewOne(Browser browser) {
        String pause = "{ member: 'n1', actor: 'raft-member', millis: %d }";
        act(browser, "pause", pause.formatted(600_000));
        awaitLeader(browser, "n1");
        assertThat(scene(browser).at("/0/scene/role").asText()).isEqualTo("leader");
        act(browser, "pause", pause.formatted(1));
    }

    private static void aSilentMemberIsNotStarting(Browser browser) throws IOException {
        long pid = scene(browser).at("/0/pid").asLong();
        Shell.signal("STOP", pid);
        try {
            choose(browser.reload(), "n1").shows("n1 runs, but does not answer").audit("playground-silent");
            assertThat(browser.texts(".remote button:disabled")).isEmpty();
            assertThat(browser.texts(".member").get(0)).contains("silent").doesNotContain("term 0");
        } finally {
            Shell.signal("CONT", pid);
        }
        browser.shows("3 of 3 members");
    }

    private static void aCrashedMemberKeepsItsLogAndItsDelay(Browser browser) throws IOException {
        browser.click("Slow the network").shows("n1 Lab: messages to all others arrive 100 ms late");
        choose(browser, "n1").click("Crash").shows("n1 has crashed");

        browser.reload().shows("n1 has crashed").audit("playground-crashed");
        assertThat(browser.texts("[aria-label='Log of n1'] .committed")).isNotEmpty();
        choose(browser, "n1").click("Restart").shows("n1 Lab: messages to all others arrive 100 ms late");
        browser.click("Slow the network").shows("n1 Lab: messages to all others are no longer delayed");
    }

    private static void aPausedJournalSaysSo(Browser browser) throws IOException {
        browser.click("Cut off").click("Reconnect").shows("messages to and from all others get through again");
        browser.shows("3 of 3 members").click("Actors").shows("No actor has failed. Start the client");
        act(browser, "pause", "{ member: 'n1', actor: 'raft-journal', millis: 600000 }");

        awaitDrawn(browser, "[aria-label=RaftJournal]", "paused");
        awaitDrawn(browser.click("Start the client"), "[aria-label=RaftJournal]", "1in mailbox");
        browser.audit("playground-paused-journal");
    }

    private static boolean isListening(URI url) {
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static String awaitLeader(Browser browser, String except) {
        return Eventually.find(
                "a leader",
                Duration.ofMinutes(2),
                () -> LEADER.matcher(browser.texts(".status").toString())
                        .results()
                        .map(found -> found.group(1))
                        .filter(name -> !name.equals(except))
                        .findFirst());
    }

    private static void awaitDrawn(Browser browser, String selector, String text) {
        Eventually.holds(
                text + " in " + selector,
                () -> browser.texts(selector).toString().contains(text));
    }

    /** A message is drawn for half a second, which a poll could miss. */
    private static Browser recordMessages(Browser browser) {
        browser.evaluate("""
                window.drawn = new Set();
                new MutationObserver(() => document.querySelectorAll('.dot').forEach(dot => drawn.add(dot.textContent)))
                    .observe(document.body, { subtree: true, childList: true, characterData: true })
                """);
        return browser;
    }

    private static void awaitMessage(Browser browser, String letter) {
        Eventually.holds(
                "a message " + letter + " is drawn",
                () -> browser.evaluate("[...drawn].join()").asText().contains(letter));
    }

    private static Browser choose(Browser browser, String member) {
        return browser.click(member).shows("Console of " + member);
    }

    private static double firstTimer(Browser browser) {
        return browser.evaluate(
                        "parseFloat(document.querySelector('.timer[pathLength]')?.getAttribute('stroke-dasharray'))")
                .asDouble();
    }

    private static void elect(Browser browser) throws IOException {
        String first = awaitLeader(browser, "");
        recordMessages(browser).click("Slow the network").shows("500 ms late");
        awaitMessage(browser, "H");
        assertThat(firstTimer(browser)).isPositive();
        choose(browser, first).click("Cut off").shows("No leader yet");
        Eventually.holds("a timer runs low", () -> !browser.texts(".timer.low").isEmpty());
        awaitMessage(browser, "V");
        awaitLeader(browser, first);
        browser.click("Reconnect").shows("3 of 3 members");
        browser.audit("playground");
    }

    private static void loseTheQuorum(Browser browser) throws IOException {
        String leader = awaitLeader(browser, "");
        List<String> followers =
                Stream.of("n1", "n2", "n3").filter(name -> !name.equals(leader)).toList();
        choose(browser, followers.get(0)).click("Crash").shows(followers.get(0) + " has crashed");
        choose(browser, leader).click("Write").shows(leader + " acknowledged put greeting = hello at revision 2");
        choose(browser, followers.get(1)).click("Stop").shows(followers.get(1) + " has stopped", "No quorum");
        choose(browser, leader).click("Write").shows(leader + " did not acknowledge put");
        browser.audit("playground-no-quorum");
        followers.forEach(name -> choose(browser, name).click("Restart"));
        awaitEqualLogs(browser.shows("3 of 3 members"));
    }

    private static void awaitEqualLogs(Browser browser) {
        awaitLeader(browser, "");
        Eventually.holds(
                "the logs are equal and committed",
                () -> browser.texts(".log .uncommitted").isEmpty()
                        && Set.copyOf(browser.texts(".logs [role=group] .log")).size() == 1);
    }

    private static void partition(Browser browser) throws IOException {
        String old = awaitLeader(browser, "");
        choose(browser, old).click("Cut off").shows("Reconnect").click("Write");
        Eventually.holds(
                "its entry is uncommitted",
                () -> !browser.texts("[aria-label='Log of " + old + "'] .uncommitted")
                        .isEmpty());
        recordMessages(choose(browser, awaitLeader(browser, old))).click("Write");
        awaitMessage(browser, "A");
        browser.audit("playground-partition");
        awaitEqualLogs(choose(browser, old).click("Reconnect"));
    }

    private static void killAnActor(Browser browser) throws IOException {
        browser.click("Slow the network").click("Actors").shows("MemberGuardian", "LeaseManager");
        browser.click("Start the client");
        awaitReadBack(browser, 3);
        browser.click("Kill KeyspaceActor")
                .shows("Actor keyspace failed", "Its supervisor restarted keyspace", "from the store and");
        awaitDrawn(browser, "[aria-label=KeyspaceActor]", "1restarts");
        awaitReadBack(browser, browser.texts(".writes span").size() + 2);
        browser.shows(", 0 lost").audit("playground-actors");
        browser.click("Kill RaftJournal").shows("Actor journal recovered", "Actor raft recovered");
        browser.click("Kill LeaseManager").shows("0 leases, from the keyspace");
        awaitDrawn(browser.click("Pause RaftMember for 10 s"), "[aria-label=RaftMember]", "paused");
    }

    private static void awaitReadBack(Browser browser, int writes) {
        Eventually.holds(
                writes + " writes are read back",
                () -> browser.texts("[data-fate=confirmed]").size() >= writes);
    }
}
