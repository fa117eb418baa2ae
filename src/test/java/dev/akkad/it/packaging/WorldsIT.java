package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Jdks;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.engine.worlds.Trials;
import dev.akkad.it.cluster.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code @EtcdWorlds} from the packaged {@code akkad-embed}, on the newest JDK of the machine. */
@SharesTheMachine
@Tier.Packaging
final class WorldsIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String TRIALS = "dev.akkad.engine.worlds.";
    private static final Pattern SUMMARY = Pattern.compile("(?m)^(\\w+): \\d+ worlds?, .* digest (\\w+)");

    @TempDir
    Path directory;

    /** A missing JDK fails the test: skipping would leave the worlds untested on most machines. */
    private static Path jdk25() {
        Path jdk = Jdks.newest();
        assertThat(Jdks.feature(jdk))
                .as("worlds need a JDK 25 or newer: run 'bin/check --long packaging', or set AKKAD_JDK25")
                .isGreaterThanOrEqualTo(25);
        return jdk;
    }

    private String trials(Path jdk, String option, String... classes) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + directory,
                jdk.resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                option,
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator + directory)),
                Trials.class.getName()));
        Stream.of(classes).forEach(name -> command.add(TRIALS + name));
        return Shell.run(
                        LIMIT,
                        Map.of("AKKAD_CACHE_DIR", directory.resolve("cache").toString()),
                        command)
                .ok();
    }

    private static Map<String, String> byFirstGroup(Pattern pattern, String output) {
        return pattern.matcher(output)
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
    }

    @Test
    void programsRunReplayInAnotherJvmAndAreToldWhereTheyCannot() {
        String output = trials(jdk25(), "-XX:hashCode=0", "ThreadTrials", "ClientTrials");
        Map<String, String> failures = byFirstGroup(Pattern.compile("(?m)^FAILED (\\w*): (.*(?:\\R  .*)*)"), output);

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

        assertThat(byFirstGroup(SUMMARY, trials(jdk25(), "-XX:hashCode=2", "ThreadTrials", "ClientTrials")))
                .hasSize(15)
                .isEqualTo(byFirstGroup(SUMMARY, output));
    }

    @Test
    void anOlderJavaSkipsThemWithTheReason() {
        Path jdk = Jdks.oldest();
        assumeTrue(Jdks.feature(jdk) < 25, "this machine has no JDK before 25");

        assertThat(trials(jdk, "-Xmx256m", "ClientTrials").lines())
                .hasSize(5)
                .allMatch(line -> line.startsWith("SKIPPED ") && line.contains("needs Java 25 or newer"));
    }

    private void passAndReplay(String trials, int methods) {
        String output = trials(jdk25(), "-XX:hashCode=0", trials);

        assertThat(output).doesNotContain("FAILED");
        assertThat(byFirstGroup(SUMMARY, trials(jdk25(), "-XX:hashCode=2", trials)))
                .hasSize(methods)
                .isEqualTo(byFirstGroup(SUMMARY, output));
    }

    @Test
    void aDeadProcessHoldsUpNoOther() {
        passAndReplay("KillTrials", 8);
    }

    @Test
    void poolsMapsHooksAndJoinsWork() {
        passAndReplay("JdkTrials", 8);
    }

    @Test
    void theThreadsOfJava25Work() {
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                jdk25().resolve("bin/javac").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                directory.toString(),
                                Path.of("src/test/resources/worlds/Java25Trials.java")
                                        .toAbsolutePath()
                                        .toString()))
                .ok();

        passAndReplay("Java25Trials", 1);
    }

    @Test
    void seededProgramsSeeTheSameAsOnTheRealJdk() {
        String output = trials(jdk25(), "-XX:hashCode=0", "DifferentialTrials");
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
        assertThat(trials(jdk25(), "-XX:hashCode=0", "UnjoinedTrials").split("(?m)^FAILED ", -1))
                .filteredOn(failure -> failure.contains(": the lost assertion"))
                .hasSize(15);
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

        String output =
                samples.run(jdk25(), project, "test", "-Dtest=!JetcdTest").stdout();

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
                jdk25(),
                samples.copy("worlds"),
                "test",
                "-Dtest=JetcdTest",
                "-Djetcd.version=0.8.3",
                "-DargLine=-XX:TieredStopAtLevel=1");

        assertThat(build.stdout()).contains("expected: <60> but was: <6", "DID IT, at revision");
    }
}
