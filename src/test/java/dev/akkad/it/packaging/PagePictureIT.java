package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import dev.akkad.sim.Catalog;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Picture;
import dev.akkad.sim.report.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of a failure, in a browser and without a server. {@link WorldsIT} opens that of a JUnit world. */
@SharesTheMachine
@Group.Browser
final class PagePictureIT {
    private static final int EVENTS = 100_000;
    private static final String MARKUP = "</script><img src=x onerror=alert(1)><!--";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** The texts of the ring whose ends come within three pixels of their circle's edge. */
    private static final String TOUCHING_LABELS = """
            Array.from(document.querySelectorAll('.ring .member text')).filter(text => {
              const { y, width, height } = text.getBBox();
              const radius = text.parentNode.querySelector('circle').r.baseVal.value;
              return Math.hypot(width / 2, y + height / 2) > radius - 3;
            }).map(text => text.textContent)
            """;

    @TempDir
    Path directory;

    /** Returns what the command has printed. Its picture goes to the test's directory. */
    private String run(String command) {
        return Shell.run(
                        LIMIT,
                        Map.of(),
                        Stream.concat(
                                        Stream.of(("bin/" + command).split(" ", -1)),
                                        Stream.of("--no-shrink", "--pictures", directory.toString()))
                                .toList())
                .stdout();
    }

    private static String find(String group, String report) {
        Matcher found = Pattern.compile(group).matcher(report);
        assertThat(found.find()).as("%s in %s", group, report).isTrue();
        return found.group(1);
    }

    /** The picture must open at the moment and with the sentence that the terminal calls the first. */
    private static void openAsReported(Browser browser, String report) {
        String moment = find("finding is from ([\\d.]+ s)", report);
        String sentence = find("  SAFETY: (.*)", report);
        browser.open(find("picture: (\\S+)", report)).shows("Failed at " + moment, "broke a guarantee");
        assertThat(browser.texts(".player .controls time")).containsExactly(moment);
        assertThat(browser.texts(".failure .sentence")).containsExactly(sentence);
        assertThat(browser.texts(".steps [aria-current] span")).containsExactly(sentence);
        assertThat(browser.texts(".failure .clues span")).isNotEmpty().allMatch(clue -> report.contains(" s  " + clue));
    }

    @Test
    void aFailingSeedOpensAtItsFailureAndNamesTheCommandThatRepeatsIt() throws IOException {
        String report = run("akkad sim --scenario stale-read --mutant read-local --seed 1 --set leases=2");

        try (Browser browser = new Browser()) {
            openAsReported(browser, report);
            browser.shows(
                    "stale-read, seed 1", "is stale", "read-local: " + Catalog.description("mutant", "read-local"));
            assertThat(browser.texts(".timeline .lanes > small")).contains("Faults", "l0", "m1", "m3", "c0", "w0");
            browser.audit("picture");

            assertThat(run(browser.texts(".failure .command").get(0)))
                    .contains(find("(digest .*)", report), find("(SAFETY: .*)", report));
        }
    }

    @Test
    void itOpensAtTheEarliestFailureAndListsTheLaterOnes() throws IOException {
        String report = run("akkad sim --seed 1 --scenario etcd-15247 --mutant lease-ended-by-deposed");

        try (Browser browser = new Browser()) {
            openAsReported(browser, report);
            browser.shows("later failures").audit("picture-lease");
            List<String> later = browser.texts(".failure .later time");
            assertThat(Stream.concat(browser.texts(".player .controls time").stream(), later.stream())
                            .map(moment -> Double.valueOf(moment.replace(" s", "")))
                            .toList())
                    .isSorted();

            browser.evaluate("document.querySelector('.failure .later li:last-child button').click()");
            Eventually.holds(
                    "the player is at the last failure",
                    () -> browser.texts(".player .controls time").contains(later.get(later.size() - 1)));
        }
    }

    @Test
    void itShowsWhoVotedTwice() throws IOException {
        String report = run("akkad sim --seed 1 --scenario split-vote --mutant vote-twice");
        String leader = find("(m\\d) became the leader", report);
        List<String> expected = new ArrayList<>(
                List.of(find("although only (.*) have a vote", report).split(" and ")));
        expected.add(find("(m\\d) voted twice: for \\w+ and for " + leader, report) + ": votes again, not on disk");

        try (Browser browser = new Browser()) {
            openAsReported(browser, report);
            int row = browser.texts(".failure .votes strong").indexOf("for " + leader) + 1;
            assertThat(browser.texts(".failure .votes li:nth-child(" + row + ") .badge"))
                    .containsExactlyInAnyOrderElementsOf(expected);
            browser.audit("picture-votes");
        }
    }

    @Test
    void itShowsOnWhichDisksAnEntryIs() throws IOException {
        String report = run("akkad sim --seed 1 --scenario minority --mutant commit-by-minority");
        List<String> holders =
                List.of(find("although only (.*) have it on disk", report).split(" and "));

        try (Browser browser = new Browser()) {
            openAsReported(browser, report);
            assertThat(browser.texts(".failure .axis .asked")).containsExactly(find("applied entry (\\d+)", report));
            assertThat(browser.texts(".failure [role=group]:has(.asked.durable) strong"))
                    .isEqualTo(holders);
            assertThat(browser.texts(".failure [role=group]:has(.place.good) strong"))
                    .isEqualTo(holders);
            browser.audit("picture-disks");
        }
    }

    private String draw(String trace) throws IOException {
        Path picture = directory.resolve("run.html");
        Picture.write(Files.writeString(directory.resolve("run.jsonl"), trace), picture);
        return picture.toUri().toString();
    }

    /** A state has the terms of only the last entries. The disk's go further back. */
    @Test
    void anOldEntryComesIntoViewAndACrashLeavesOnlyTheDisk() throws IOException {
        String picture = draw("""
                {"schema":1,"seed":5}
                {"at":1,"what":"state","who":"m1","role":"leader","term":3,"commit":90,"last":90,"terms":[3,3]}
                {"at":1,"what":"disk","who":"m1","last":90,"starts":[[41,3],[1,1]]}
                {"at":1,"what":"state","who":"m2","role":"follower","term":2,"commit":30,"last":41,"terms":[2,2]}
                {"at":1,"what":"disk","who":"m2","last":39,"starts":[[1,1]]}
                {"at":1,"what":"state","who":"m3","role":"follower","term":2,"commit":30,"last":40,"terms":[2]}
                {"at":1,"what":"disk","who":"m3","last":40,"starts":[[1,1]]}
                {"at":2,"what":"crash","who":"m2"}
                {"at":3,"what":"failure","text":"Entry 40 is wrong.","kind":"safety","entry":40}
                """);

        try (Browser browser = new Browser()) {
            browser.open(picture).shows("Who has entry 40");
            assertThat(browser.texts(".failure .place"))
                    .containsExactly("on disk, of term 1", "missing", "only in memory, of term 2");
            assertThat(browser.texts(".failure .cell.asked")).containsExactly("1", "", "2");
        }
    }

    /** Such a trace has no votes, no disks and no command. */
    @Test
    void aTraceOfAnEarlierReleaseOpensAndAMemberWithoutAStateIsUnknown() throws IOException {
        String picture = draw("""
                {"schema":1,"seed":5,"options":"members=3"}
                {"at":1,"what":"state","who":"m1","role":"pre-candidate","term":2,"commit":40,"last":41,"terms":[2,2]}
                {"at":1,"what":"crash","who":"m2","text":"process 1"}
                {"at":9000000,"what":"failure","who":"","text":"SAFETY: the later one","from":9000000}
                {"at":9000000,"what":"failure","who":"","text":"SAFETY: the earlier one","from":2000000}
                """);

        try (Browser browser = new Browser()) {
            browser.open(picture).shows("Failed at 0.002 s", "SAFETY: the earlier one", "last 41, commit 40");
            assertThat(browser.text()).doesNotContain("on disk", "Votes", "To repeat", "behind", "term 0", "last 0");
            assertThat(browser.texts(".ring [data-role=down] text")).containsExactly("m2", "down", "state", "unknown");
            assertThat(browser.texts("[aria-label='Log of m2'] > div")).containsExactly("state unknown");
            assertThat(browser.evaluate(TOUCHING_LABELS)).isEmpty();
            browser.hover(".ring").audit("picture-unknown");
        }
    }

    @Test
    void manyEventsMakeFewElementsAndMarkupStaysText() throws IOException {
        Path events = directory.resolve("run.jsonl");
        try (TraceFile trace = new TraceFile(Files.newBufferedWriter(events), Options.of(1), Map.of())) {
            for (long i = 0; i < EVENTS; i++) {
                trace.show(i * 1_000_000, "story", "p" + i % 5, Map.of("text", "puts key" + i + " = " + MARKUP));
            }
            trace.show(EVENTS * 1_000_000L, "failure", "", Map.of("text", MARKUP + '\ud800'));
        }
        Path picture = directory.resolve("run.html");
        Picture.write(events, picture);

        try (Browser browser = new Browser()) {
            browser.open(picture.toUri().toString()).shows("Failed at 100.000 s", "puts key99999 = " + MARKUP);
            Eventually.holds(
                    "the whole run is shown",
                    () -> browser.click("Zoom out")
                            .texts(".timeline .ticks span")
                            .contains("0.000 s"));
            assertThat(browser.evaluate("document.querySelectorAll('*').length").asInt())
                    .isLessThan(5_000);
            browser.press("/").type("key4711 ").shows("1 event", "puts key4711 = ");
            assertThat(browser.texts("img")).isEmpty();
        }
    }
}
