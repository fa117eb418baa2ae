package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code @EtcdWorlds} from the packaged {@code akkad-embed}, on the newest JDK of the machine. */
@SharesTheMachine
@Group.Worlds
final class WorldsIT {
    /** For each of the jetcd programs, whose worlds take a second or two. */
    private static final int WORLDS = Integer.getInteger("akkad.it.worlds", 2);

    private static final int WORLDS_OF_A_BUG = 50;
    private static final Duration LIMIT = Duration.ofMinutes(10).plusSeconds(20L * WORLDS);
    private static final Pattern FAILURE = Pattern.compile("(?m)^FAILED (\\w*): (.*(?:\\R  .*)*)");
    private static final Pattern SUMMARY = Pattern.compile("(?m)^(\\w+): \\d+ worlds?, .* digest (\\w+)");

    @TempDir
    Path directory;

    private String trials(String option, String... steps) {
        return new TrialRunner(directory, LIMIT).runWith(option, steps);
    }

    private static Map<String, String> byFirstGroup(Pattern pattern, String output) {
        return pattern.matcher(output)
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
    }

    @Test
    void programsRunReplayInAnotherJvmAndAreToldWhereTheyCannot() {
        String output = trials("-XX:hashCode=0", "ThreadTrials", "ClientTrials");
        Map<String, String> failures = byFirstGroup(FAILURE, output);

        assertThat(failures).as(output).hasSize(10);
        assertThat(failures.get("anAssertionInAFutureThatNobodyAsksIsFound")).contains("[submitted]");
        assertThat(failures.get("anAssertionInARepeatedTaskIsFound")).contains("[repeated]");
        assertThat(failures.get("anAssertionInTheCommonPoolIsFound")).contains("[common]");
        assertThat(failures.get("threadsThatWakeEachOtherForEverAreFound")).contains("and no time passes");
        assertThat(failures.get("aTimerIsRefusedEvenIfCaught")).contains("p calls new Timer()", "(ThreadTrials.java:");
        assertThat(failures.get("aWaitOnTheRealClockIsFound"))
                .contains("p waits on the real clock", "CyclicBarrier.await", "(ThreadTrials.java:");
        assertThat(failures.get("aProcessThatWaitsForEverIsShown"))
                .contains("a thread of p waits", "SmallWatch.next", "(ThreadTrials.java:");
        assertThat(failures.get("aProgramThatDoesNotReplayIsFound"))
                .contains("does not replay", "puts run = 1", "puts run = 2", "[ThreadTrials.java:");
        assertThat(failures.get("whatNeverHappensIsNotCovered")).contains("in no world it happened that pigs fly");
        assertThat(failures.get("aClaimIsCheckedAfterEachStep"))
                .contains("seed 7", "no longer true that the count is even");
        assertThat(directory.resolve("target/akkad/aClaimIsCheckedAfterEachStep-7.jsonl"))
                .content()
                .startsWith("{\"schema\":1,\"seed\":7,");
        assertThat(output)
                .containsPattern("ThreadTrials.java:\\d+ calls Instant.now\\(\\): it got its process's clock");

        assertThat(byFirstGroup(SUMMARY, trials("-XX:hashCode=2", "ThreadTrials", "ClientTrials")))
                .hasSize(15)
                .isEqualTo(byFirstGroup(SUMMARY, output));
    }

    private void passAndReplay(String trials, int methods) {
        String output = trials("-XX:hashCode=0", trials);

        assertThat(output).doesNotContain("FAILED");
        assertThat(byFirstGroup(SUMMARY, trials("-XX:hashCode=2", trials)))
                .hasSize(methods)
                .isEqualTo(byFirstGroup(SUMMARY, output));
    }

    @Test
    void aDeadProcessHoldsUpNoOther() {
        passAndReplay("KillTrials", 9);
    }

    @Test
    void poolsMapsHooksAndJoinsWork() {
        passAndReplay("JdkTrials", 14);
    }

    @Test
    void virtualThreadsWork() {
        passAndReplay("VirtualThreadTrials", 1);
    }

    @Test
    void seededProgramsSeeTheSameAsOnTheRealJdk() {
        String output = trials("-XX:hashCode=0", "DifferentialTrials");
        Function<String, List<String>> seenOn = side -> output.lines()
                .filter(line -> line.startsWith(side))
                .map(line -> line.substring(side.length()))
                .distinct()
                .toList();

        assertThat(output.lines()).noneMatch(line -> line.startsWith("FAILED"));
        assertThat(seenOn.apply("WORLD "))
                .containsExactlyInAnyOrderElementsOf(seenOn.apply("REAL "))
                .hasSize(200);
    }

    @Test
    void anAssertionThatNobodyJoinsFailsTheWorld() {
        assertThat(trials("-XX:hashCode=0", "UnjoinedTrials").split("(?m)^FAILED ", -1))
                .filteredOn(failure -> failure.contains(": the lost assertion"))
                .hasSize(17);
    }

    private String run(String... steps) {
        return new TrialRunner(directory, LIMIT).run(steps);
    }

    private static List<String> failures(String output, String method) {
        return FAILURE.matcher(output)
                .results()
                .filter(found -> found.group(1).equals(method))
                .map(found -> found.group(2))
                .toList();
    }

    @Test
    void jetcdHangsInAWorldWhereItHangsOnARealCluster() {
        String output = run("EventLoopTrials");

        assertThat(byFirstGroup(FAILURE, output)).containsOnlyKeys("aListenerThatWaitsForEverFails");
        assertThat(output)
                .contains(
                        "inAWorld: 3 worlds",
                        "BLOCKS jetcd's event loop  [EventLoopTrials.java:",
                        "reads k: no answer yet");
    }

    @Test
    void noAssumptionOrRerunHidesAFailure() {
        String output = run(
                "SweepTrials",
                "SweepTrials#isNeverCovered#3",
                "SweepTrials#failsAfterASkippedWorld#2",
                "SweepTrials#hidesABugBehindAFlakyWorld#1");

        assertThat(failures(output, "failsAfterASkippedWorld"))
                .hasSize(2)
                .allSatisfy(text -> assertThat(text).contains("the bug", "-Dakkad.worlds.seed=2"));
        assertThat(failures(output, "isNeverCovered"))
                .hasSize(2)
                .allSatisfy(text -> assertThat(text).contains("pigs fly", "2 worlds"));
        assertThat(failures(output, "hidesABugBehindAFlakyWorld"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("seed 1, does not replay"),
                        rerun -> assertThat(rerun).contains("seed 2"));
        assertThat(output)
                .contains("happensOnlyInASkippedWorld is not covered: in no world it happened that it rains")
                .contains("skipsEveryWorld is not covered: an assumption skipped every world");
        assertThat(output.lines())
                .filteredOn(line -> line.startsWith("ABORTED isDisabled"))
                .hasSize(3);
    }

    @Test
    void eachWorldHasJunitsLifeCycle() {
        String output = run("SweepTrials$Lifecycle", "SweepTrials$ByField");

        assertThat(byFirstGroup(FAILURE, output)).containsOnlyKeys("hasAParameterField");
        assertThat(output)
                .contains(
                        "[beforeAll, new Inner, before test(World), atEnd, inner afterAll]",
                        "cannot inject the arguments of a parameterized class");
    }

    @Test
    void propertiesSetTheCountAndTheSeed() {
        String test = "SweepTrials#isNeverCovered";
        String output = run("akkad.worlds.count=3", test, "akkad.worlds.seed=77", test, "akkad.worlds.count=0", test);

        assertThat(failures(output, "isNeverCovered"))
                .satisfiesExactly(
                        three -> assertThat(three).contains("3 worlds"),
                        none -> assertThat(none).contains("akkad.worlds.count=0 (expected: a number from 1)"));
        assertThat(directory.resolve("target/akkad/isNeverCovered-77.jsonl")).exists();
    }

    @Test
    void jetcdIsLoadedOnceAndItsStaticFieldsStartAfresh() {
        String output = run("LibraryTrials");
        List<String> loaders =
                output.lines().filter(line -> line.startsWith("LOADER ")).toList();

        assertThat(output).doesNotContain("FAILED");
        assertThat(output).containsOnlyOnce("jetcd was loaded for each world");
        assertThat(byFirstGroup(SUMMARY, output)).hasSize(2);
        assertThat(loaders).as("three worlds and a replay").hasSize(4).containsOnly(loaders.get(0));
    }

    @Test
    void faultsKeepToTheirPhase() {
        String output = run("PhaseTrials");

        assertThat(output).doesNotContain("FAILED");
        assertThat(byFirstGroup(SUMMARY, output)).hasSize(3);
    }

    @Test
    void eachPlantedBugIsFoundAndItsStoryShowsTheWrongStep() throws IOException {
        List<String> bugs = List.of(
                "ElectionTrials#trustsItsLeadership",
                "RegistryTrials#registersOnce",
                "RegistryTrials#watchesFromNow",
                "QueueTrials#paysAndThenDeletes");
        // A sweep stops at its first failure, so further stories come from single seeds.
        List<String> steps = new ArrayList<>(bugs);
        for (int seed = 2; seed <= Math.min(WORLDS, WORLDS_OF_A_BUG); seed++) {
            steps.add("akkad.worlds.seed=" + seed);
            steps.addAll(bugs);
        }
        String output = run(steps.toArray(String[]::new));

        assertThat(failures(output, "trustsItsLeadership"))
                .isNotEmpty()
                .allSatisfy(story -> assertThat(story)
                        .containsPattern("puts orders/.* at revision " + find("wrote revision #(\\d+)", story)
                                + "\\b.*OVERTAKEN"));
        assertThat(failures(output, "registersOnce"))
                .isNotEmpty()
                .allSatisfy(story -> assertThat(story).contains("loses " + missingService(story)));
        assertThat(failures(output, "watchesFromNow"))
                .isNotEmpty()
                .allSatisfy(story -> assertThat(story).containsPattern("IT MISSES .*" + missingService(story)));
        assertThat(failures(output, "paysAndThenDeletes")).isNotEmpty().allSatisfy(story -> {
            String payment = ".* puts paid/\\S+ = " + find("(jobs/\\d), \\1", story) + ":.* at revision .*";
            assertThat(story.lines())
                    .as(story)
                    .filteredOn(line -> line.matches(payment))
                    .hasSizeGreaterThan(1);
        });
        for (MatchResult failure : FAILURE.matcher(output).results().toList()) {
            assertThat(Files.readAllLines(directory.resolve(find("all lines: (.*)", failure.group()))))
                    .filteredOn(line -> line.matches("\\d\\d:\\S+ +(?!cluster )\\w+ +(?! |stands still|is killed).*"))
                    .isNotEmpty()
                    .allMatch(line -> line.matches(".*\\[\\w+\\.java:\\d+]") && !line.contains(" calls "));
        }
    }

    @Test
    void aClientIsCutOffOnlyOnRequestAndTheReportNamesTheCause() throws IOException {
        String output = run("CutTrials");

        Map<String, String> failures = byFirstGroup(FAILURE, output.replaceAll("\\R(?=Expecting)", " "));
        assertThat(failures)
                .as(output)
                .containsOnlyKeys("aDrawnCutFindsTheBug", "theClustersFaultsFindTheBug", "forgetsToConnect");
        assertThat(failures.get("forgetsToConnect")).contains("SimulatedGrpc.connect(me, builder)");
        assertThat(failures.get("aDrawnCutFindsTheBug"))
                .contains("is cut off from the cluster for", "renews lease", "EXPIRED");
        String ofCluster = failures.get("theClustersFaultsFindTheBug");
        assertThat(ofCluster).contains("  cluster  ", "renews lease", "EXPIRED");
        assertThat(find("smaller: +(.*)", ofCluster)).contains("set = ").isNotEqualTo(find("again: +(.*)", ofCluster));
        assertThat(Path.of(URI.create(find("picture: +(.*)", ofCluster)))).isNotEmptyFile();
        assertThat(directory.resolve(find("trace: +(.*)", ofCluster)))
                .content()
                .contains("\"what\":\"failure\"", "\"what\":\"lease\",\"who\":\"holder\"", "EXPIRED");

        String smaller = find("smaller: +(.*)", ofCluster);
        String repeated = new TrialRunner(directory, LIMIT).runAs(smaller, "CutTrials", "theClustersFaultsFindTheBug");
        assertThat(repeated).contains(find("(atEnd at \\S+ \\[the lock])", ofCluster), "EXPIRED");
        assertThat(find("again: +(@.*)", repeated)).isEqualTo(smaller);
    }

    @Test
    void aWorldsPictureNamesItsTestAndTheAnnotationThatRepeatsIt() throws IOException {
        TrialRunner trials = new TrialRunner(directory, LIMIT);
        String method = "aDrawnCutFindsTheBug";
        String report = trials.run("CutTrials#" + method);
        String assertion = find("(atEnd at \\S+ \\[the lock])", report);

        try (Browser browser = new Browser()) {
            browser.open(find("picture: +(\\S+)", report))
                    .shows(find("(" + method + ", seed \\d+)", report), "An assertion of the test failed", assertion);
            assertThat(browser.texts(".failure .clues").get(0)).contains("is cut off from the cluster", "EXPIRED");
            browser.audit("picture-world");
            List<String> story = Files.readAllLines(directory.resolve(find("all lines: (.*)", report)));

            String again = trials.runAs(browser.texts(".failure .command").get(0), "CutTrials", method);

            assertThat(again).contains(assertion);
            assertThat(Files.readAllLines(directory.resolve(find("all lines: (.*)", again))))
                    .isEqualTo(story);
        }
    }

    private static String missingService(String failure) {
        return find("but was: (.*)", failure).contains("svc/p1") ? "svc/p2" : "svc/p1";
    }

    private static String find(String group, String text) {
        assertThat(text).containsPattern(group);
        return Pattern.compile(group)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void theMendedProgramsPass() {
        String output = run(
                "akkad.worlds.count=" + WORLDS,
                "ElectionTrials#fencesItsOrders",
                "RegistryTrials#registersAgainAndWatchesFromTheList",
                "QueueTrials#paysAndDeletesAtOnce");

        assertThat(output).doesNotContain("FAILED", "event loop");
        assertThat(byFirstGroup(SUMMARY, output)).hasSize(3);
    }

    /** The twins have 1,000 worlds each, of which 50 run here. */
    @Test
    void eachFaultySampleFailsAndItsTwinPasses() throws IOException {
        Samples samples = new Samples(directory);
        Path project = samples.copy("worlds");
        for (String name : List.of("Counter", "Lock", "Watcher")) {
            Path source = project.resolve("src/test/java/example/" + name + "Test.java");
            Files.writeString(source, Files.readString(source).replaceAll("@EtcdWorlds\\(\\d+\\)", "@EtcdWorlds(50)"));
        }

        String output = samples.run(project, "test", "-Dtest=!JetcdTest").stdout();

        assertThat(output).containsPattern("Tests run: \\d+, Failures: 3, Errors: 0, Skipped: 0\\R");
        assertThat(output.lines().filter(line -> line.startsWith("mended: 50 worlds")))
                .hasSize(3);
        assertThat(output)
                .contains("aTimeOutIsTakenForAFailure, seed ", "expected: <60> but was: <6", "DID IT, at revision")
                .contains("theLeaseIsTrusted, seed ", "no longer true that no addition is lost", "stands still for")
                .contains("aCompactionIsMissed, seed ", "compacted up to revision")
                .contains("smaller:   @EtcdWorlds(seed = ")
                .doesNotContain("a bug of akkad", "does not replay", "is not covered");
    }

    @Test
    void theJetcdThatRepeatedTransactionsCountsTooFar() throws IOException {
        Samples samples = new Samples(directory);

        Shell.Result build = samples.run(
                samples.copy("worlds"),
                "test",
                "-Dtest=JetcdTest",
                "-Djetcd.version=0.8.3",
                "-DargLine=-XX:TieredStopAtLevel=1");

        assertThat(build.stdout()).contains("expected: <60> but was: <6", "DID IT, at revision");
    }
}
