package dev.akkad.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.server.config.Version;
import dev.akkad.server.flags.Help;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code bin/akkad} answers by itself: nothing here may start a virtual machine or a build. */
class LauncherScriptTest {
    private static final Path SCRIPT = Path.of("bin/akkad").toAbsolutePath();

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();

    private String run(Path script, int exitCode, String... arguments) throws IOException, InterruptedException {
        List<String> command = new java.util.ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        // A launcher that went on to Java after all would end here.
        builder.environment().put("JAVA_HOME", directory.toString());
        builder.environment().remove("AKKAD_NO_BUILD");
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    void theVersionIsThatOfTheMember() throws Exception {
        assertThat(run(SCRIPT, 0, "--version")).isEqualTo(Version.text());
        assertThat(run(SCRIPT, 0, "-version")).isEqualTo(Version.text());
    }

    @Test
    void helpIsThatOfTheMember() throws Exception {
        assertThat(run(SCRIPT, 0, "--help")).isEqualTo(Help.text());
        assertThat(run(SCRIPT, 0, "-h")).isEqualTo(Help.text());
        assertThat(run(SCRIPT, 0, "help")).isEqualTo(Help.text());
        assertThat(run(echoingLauncher(), 0, "local", "--help")).endsWith(" local --help\n");
    }

    @Test
    void itFindsItsHomeThroughLinks() throws Exception {
        Path first = Files.createSymbolicLink(directory.resolve("first"), SCRIPT);
        Path second = Files.createSymbolicLink(directory.resolve("second"), Path.of("first"));

        assertThat(run(first, 0, "--help")).isEqualTo(Help.text());
        assertThat(run(second, 0, "--help")).isEqualTo(Help.text());
    }

    /** Copies the launcher as a checkout has it. */
    private static Path copyOfCheckout(Path bin) throws IOException {
        Files.copy(SCRIPT.resolveSibling("checkout.sh"), bin.resolve("checkout.sh"));
        Files.createSymbolicLink(bin.resolve("jvm"), SCRIPT.resolveSibling("jvm"));
        return Files.copy(SCRIPT, bin.resolve("akkad"));
    }

    /** A checkout whose Java prints its arguments, with the options of each argument file in its place. */
    private Path echoingLauncher() throws IOException {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Path java = Files.writeString(bin.resolve("java"), """
                #!/bin/sh
                for word; do
                  case $word in @*) grep '^-' "${word#@}" ;; *) echo "$word" ;; esac
                done | paste -s -d ' ' -
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        Files.createFile(Files.createDirectory(directory.resolve("target")).resolve("akkad.jar"));
        Path script = copyOfCheckout(bin);
        environment.put("AKKAD_NO_BUILD", "1");
        return script;
    }

    @Test
    void akkadctlGetsTheWholeClassPathOnlyForSnapshotFilesAndBackups() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("etcdctl"), echoingLauncher());
        environment.put("AKKAD_JAVA_OPTS", "-Xmx1g");

        for (String line : List.of(
                "snapshot restore f",
                "--user s snap -w json st f",
                "--debug snapshot status",
                "backup run d",
                "follow host:1",
                "undo k")) {
            assertThat(run(link, 0, line.split(" ", -1)))
                    .contains("/akkad.jar:", "/s3/* ", "-Xmx1g", "MaxRAMPercentage", "ExitOnOutOfMemoryError")
                    .doesNotContain("TieredStopAtLevel");
        }
        for (String line : List.of(
                "get a",
                "--user=u get snapshot status",
                "snapshot save restore",
                "endpoint status",
                "get backup",
                "--debug get backup",
                "--user backup get a",
                "--user",
                "user list")) {
            assertThat(run(link, 0, line.split(" ", -1)))
                    .contains("/akkad-ctl.jar:", "TieredStopAtLevel")
                    .doesNotContain("-Xmx1g");
        }
    }

    @Test
    void aLinkWithOneOfEtcdsNamesIsThatProgram() throws Exception {
        Path script = echoingLauncher();

        assertThat(run(Files.createSymbolicLink(directory.resolve("etcdctl"), script), 0))
                .contains(".Akkadctl");
        assertThat(run(Files.createSymbolicLink(directory.resolve("etcdutl"), script), 0))
                .contains(".Akkadutl");
        assertThat(run(Files.createSymbolicLink(directory.resolve("etcd"), script), 0))
                .contains(" -jar ");
    }

    @Test
    void everyProgramGetsTheCommonOptionsBeforeThoseOfTheUser() throws Exception {
        Path script = echoingLauncher();
        environment.put("AKKAD_JAVA_OPTS", "-XX:+UsePerfData -Xmx1g");

        for (String program : List.of("local", "snapshot", "sim")) {
            assertThat(run(script, 0, program)).containsSubsequence("-XX:-UsePerfData", " -XX:+UsePerfData -Xmx1g ");
        }
        for (String program : List.of("bench", "lab")) {
            assertThat(run(script, 0, program)).contains("-XX:-UsePerfData").doesNotContain("-Xmx1g");
        }
    }

    @Test
    void anInstallationWithoutItsJarSaysSoAndBuildsNothing() throws Exception {
        Path script = Files.copy(
                SCRIPT, Files.createDirectory(directory.resolve("bin")).resolve("akkad"));

        assertThat(run(script, 1, "local"))
                .isEqualTo("akkad: " + directory.toRealPath().resolve("akkad.jar") + " is missing\n");
    }

    @Test
    void commandsForEtcdsImageWorkOrExplainThemselves() throws Exception {
        Path script = echoingLauncher();

        assertThat(run(script, 0, "/usr/local/bin/etcd", "--name", "etcd")).contains("akkad.jar --name etcd");
        assertThat(run(script, 0, "etcdutl", "version")).contains("Akkadutl version");
        assertThat(run(script, 1, "etcd", "grpc-proxy", "start")).contains("--replica");
        assertThat(run(script, 1, "gateway", "start")).contains("TCP proxy");
    }

    @Test
    void underSystemdNettyDoesNotUnpackIntoTmp() throws Exception {
        environment.put("NOTIFY_SOCKET", directory.resolve("notify").toString());

        assertThat(run(echoingLauncher(), 0)).contains("-Dio.netty.native.workdir=" + directory.toRealPath());
    }

    @Test
    void theCollectorsSettingsYieldToTheUsers() throws Exception {
        Path script = echoingLauncher();

        environment.put("AKKAD_JAVA_OPTS", "-Xmx2g -XX:+UseContainerSupport -XX:+DisableExplicitGC");
        assertThat(run(script, 0)).contains("-XX:+UseG1GC", "-XX:MaxNewSize=128m", "-XX:G1NewSizePercent=1");
        for (String own : List.of("-Xmn200m", "-XX:NewRatio=1", "-XX:-UseG1GC", "-XX:+UseParallelGC")) {
            environment.put("AKKAD_JAVA_OPTS", "-Xmx2g " + own);
            assertThat(run(script, 0)).contains(own).doesNotContain("NewSize");
        }
        assertThat(run(script, 0)).doesNotContain("G1", "GCTimeRatio");
        environment.put("AKKAD_JAVA_OPTS", "-XX:MaxHeapFreeRatio=50");
        assertThat(run(script, 0)).contains("-XX:+UseG1GC").doesNotContain("GCTimeRatio", "G1ExpandBy", "IHOP");
    }

    @Test
    void theCollectorGetsMoreThreadsOnlyOnFewProcessors() throws Exception {
        Path script = echoingLauncher();

        Path nproc = Files.writeString(
                Files.createDirectory(directory.resolve("path")).resolve("nproc"), "echo 16");
        assertThat(nproc.toFile().setExecutable(true)).isTrue();
        environment.put("PATH", nproc.getParent() + ":" + System.getenv("PATH"));
        assertThat(run(script, 0)).doesNotContain("GCThreads");
        Files.writeString(nproc, "echo 2");
        assertThat(run(script, 0)).contains("-XX:ParallelGCThreads=4", "-XX:-G1UseAdaptiveIHOP");
        environment.put("AKKAD_JAVA_OPTS", "-XX:ConcGCThreads=1 -XX:InitiatingHeapOccupancyPercent=30");
        assertThat(run(script, 0)).doesNotContain("ParallelGCThreads", "IHOP");
    }

    @Test
    void theHeapBeginsSmallUnlessThatContradictsTheUser() throws Exception {
        Path script = echoingLauncher();

        environment.put("AKKAD_JAVA_OPTS", "-Xmx2g");
        assertThat(run(script, 0)).contains("-XX:InitialHeapSize=128m");
        for (String own :
                List.of("-Xmx100m", "-Xms1g", "-Xmn200m", "-XX:MinHeapSize=1g", "-XX:InitialRAMPercentage=50")) {
            environment.put("AKKAD_JAVA_OPTS", "-Xmx2g " + own);
            assertThat(run(script, 0)).contains(own).doesNotContain("InitialHeapSize");
        }
    }

    @Test
    void theYoungGenerationAndTheRegionsFollowTheHeap() throws Exception {
        Path script = echoingLauncher();

        environment.put("AKKAD_JAVA_OPTS", "-Xmx511m");
        assertThat(run(script, 0)).contains("-XX:G1HeapRegionSize=4m").doesNotContain("-XX:MaxNewSize");
        environment.put("AKKAD_JAVA_OPTS", "-Xmx8g");
        assertThat(run(script, 0)).contains("-XX:MaxNewSize=128m").doesNotContain("G1HeapRegionSize");
    }

    @Test
    void aJavaHomeWithoutJavaIsRefusedInOneLine() throws Exception {
        assertThat(run(SCRIPT, 1, "--name", "n1"))
                .isEqualTo("akkad: JAVA_HOME=" + directory + " is no JDK 25 or later\n");
    }

    @Test
    void anOlderJavaIsRefusedInOneLine() throws Exception {
        Path java = Files.writeString(
                Files.createDirectories(directory.resolve("bin")).resolve("java"), "#!/bin/sh\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"24.0.2\"\n");

        assertThat(run(SCRIPT, 1, "--name", "n1"))
                .isEqualTo("akkad: JAVA_HOME=" + directory + " is no JDK 25 or later\n");
    }

    @Test
    void aCheckoutThatCannotBeBuiltIsReportedInOneLine() throws Exception {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/false"));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        Files.createFile(directory.resolve("target")); // root may write to any directory

        assertThat(run(copyOfCheckout(bin), 1, "local"))
                .startsWith("akkad: cannot write to ")
                .hasLineCount(1);
    }

    @Test
    void sighupDuringTheBuildEndsLocalButNoMember() throws Exception {
        String script = echoingLauncher().toString();
        environment.remove("AKKAD_NO_BUILD");
        Path java = directory.resolve("bin/java");
        Files.delete(java);
        // Like Java, a shell cannot handle a signal that was ignored when it started.
        Files.writeString(java, "#!/bin/sh\ntrap 'echo handled' HUP\nkill -HUP $$\n");
        forbidArchives();
        Path maven = Files.writeString(directory.resolve("mvnw"), "#!/bin/sh\nkill -HUP $LAUNCHER $$\n");
        assertThat(List.of(java, maven)).allMatch(file -> file.toFile().setExecutable(true));
        String start = "export LAUNCHER=$$; exec env --default-signal=HUP \"$0\" \"$@\"";

        assertThat(run(Path.of("sh"), 0, "-c", start, script)).endsWith("handled\n");
        assertThat(run(Path.of("sh"), 0, "-c", start, script, "--name=n1")).endsWith("handled\n");
        assertThat(run(Path.of("sh"), 129, "-c", start, script, "local")).doesNotContain("handled");
    }

    @Test
    void akkadctlFindsTheLibrariesThatItsOwnBuildHasBrought() throws Exception {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/echo"));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        forbidArchives();
        Path maven = Files.writeString(directory.resolve("mvnw"), """
                #!/bin/sh
                mkdir -p target/lib
                touch target/akkad.jar target/lib/netty-common-4.jar
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        Path akkadctl = Files.createSymbolicLink(bin.resolve("akkadctl"), copyOfCheckout(bin));

        assertThat(run(akkadctl, 0, "version"))
                .contains("/lib/netty-common-4.jar:", "dev.akkad.tools.cli.Akkadctl version");
    }

    @Test
    void theFirstStartFromACloneShowsTheStepsOfItsBuild() throws Exception {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/true"));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        forbidArchives();
        Path maven = Files.writeString(directory.resolve("mvnw"), """
                #!/bin/sh
                echo '[INFO] --- protobuf:3.1.0:generate (default) @ akkad ---'
                echo '[INFO] --- antrun:3.1.0:run (version) @ akkad ---'
                echo '[INFO] --- compiler:3.14.0:compile (default-compile) @ akkad ---'
                echo '[INFO] Compiling 500 source files'
                echo '[INFO] --- jar:3.4.2:jar (default-jar) @ akkad ---'
                echo '[INFO] --- jar:3.4.2:jar (ctl) @ akkad ---'
                echo '[INFO] --- antrun:3.1.0:run (lambdas) @ akkad ---'
                touch target/akkad.jar
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        String output = run(copyOfCheckout(bin), 0, "local");

        assertThat(output.replaceAll("\\(\\d+ s\\)", "(N s)").lines())
                .containsExactly(
                        "akkad: building " + directory.toRealPath().resolve("target/akkad.jar") + ", once",
                        "akkad:   generating sources (N s)",
                        "akkad:   compiling (N s)",
                        "akkad:   packing (N s)",
                        "akkad:   preparing the libraries (N s)");
        assertThat(directory.resolve("target/build.log")).content().contains("Compiling 500 source files");
    }

    @Test
    void aJavaBehindAShimIsFound() throws Exception {
        Path script = echoingLauncher();
        Files.writeString(script, Files.readString(script).replace("/usr/lib/jvm/", "/nonexistent/"));
        Path shims = Files.createDirectory(directory.resolve("shims"));
        Path shim =
                Files.writeString(shims.resolve("java"), "#!/bin/sh\necho '    java.home = " + directory + "' >&2\n");
        assertThat(shim.toFile().setExecutable(true)).isTrue();
        environment.putAll(Map.of("JAVA_HOME", "", "PATH", shims + ":" + System.getenv("PATH")));

        assertThat(run(script, 0, "local")).endsWith("/akkad.jar local\n");
    }

    @Test
    void aMissingJarIsBuiltButOnlyTheSimulatorWaitsForTheMutants() throws Exception {
        Path script = echoingLauncher();
        environment.remove("AKKAD_NO_BUILD");
        forbidArchives();
        Path maven = Files.writeString(directory.resolve("mvnw"), """
                #!/bin/sh
                mkdir -p target/lib
                touch target/akkad-ctl.jar target/akkad-sim.jar target/akkad-bench.jar
                case "$*" in *-Pcluster*) ;; *) touch target/mutants.jar ;; esac
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(run(script, 0, "local")).contains("building");
        assertThat(run(script, 0, "local")).doesNotContain("building");
        assertThat(run(script, 0, "sim")).contains("building");
        assertThat(run(script, 0, "sim")).doesNotContain("building");
        for (String jar : List.of("akkad-ctl.jar", "akkad-sim.jar", "akkad-bench.jar")) {
            Files.delete(directory.resolve("target").resolve(jar));
            assertThat(run(script, 0, "help", "local")).as(jar).contains("building");
        }
    }

    /** They are made in the background, which would outlive the test and its directory. */
    private void forbidArchives() throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve("target")).resolve("archive"));
    }
}
