package dev.akkad.it.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Jdk;
import dev.akkad.SharesTheMachine;
import dev.akkad.embed.HarmProbe;
import dev.akkad.embed.StartTimes;
import dev.akkad.it.cluster.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code akkad-embed} holds, and what it does to a JVM. */
@SharesTheMachine
@Group.Embedding
final class EmbedArtifactIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path JAR = Samples.PACKED.resolve("akkad-embed.jar");
    private static final String TESTS =
            Path.of("target/test-classes").toAbsolutePath().toString();

    @TempDir
    Path directory;

    private Shell.Result java(String... arguments) throws IOException {
        Path temporary = Files.createDirectories(directory.resolve("tmp"));
        List<String> command = new ArrayList<>(
                List.of(Jdk.program("java"), "-Djava.io.tmpdir=" + temporary, "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(List.of(arguments));
        return Shell.run(
                LIMIT, Map.of("AKKAD_CACHE_DIR", directory.resolve("cache").toString(), "ETCD_NAME", "other"), command);
    }

    @Test
    void nothingIsChangedPrintedOrLeftBehind() throws IOException {
        Shell.Result probe = java(
                "-XX:TieredStopAtLevel=1",
                "-XX:SoftRefLRUPolicyMSPerMB=0",
                "-Dakka.library-extensions.0=no.such.Extension",
                "-cp",
                TESTS,
                HarmProbe.class.getName(),
                JAR.toString(),
                directory.resolve("data").toString());

        assertThat(probe.lines()).containsExactly("HTTP/1.0 200 OK", "HTTP/1.0 200 OK", "unloaded");
        assertThat(probe.stderr()).isEmpty();
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void aModuleIsToldItsOneRequirementAndNeedsNeitherGrpcNorJunit() throws IOException {
        String sources = "src/test/resources/embed/module/";
        String classes = directory.resolve("classes").toString();
        String modules = "--module-path=" + JAR + File.pathSeparator + classes;
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                Jdk.program("javac"),
                                modules,
                                "-d",
                                classes,
                                sources + "module-info.java",
                                sources + "app/Main.java"))
                .ok();

        Shell.Result bare = java(modules, "--module=app/app.Main", directory + "/data");
        Shell.Result run = java(
                "-XX:TieredStopAtLevel=1",
                "--add-modules=jdk.unsupported",
                modules,
                "--module=app/app.Main",
                directory + "/data");

        assertThat(bare.stderr()).contains("requires jdk.unsupported;", "--add-modules=jdk.unsupported");
        assertThat(run.ok()).contains("\"revision\":\"2\"", "etcd_server_has_leader 1");
        assertThat(run.stderr()).isEmpty();
    }

    @Test
    void itStartsWithoutACacheAndPrintsHowFast() throws IOException {
        Files.createFile(directory.resolve("cache"));

        Shell.Result times = java("-cp", TESTS + File.pathSeparator + JAR, StartTimes.class.getName());

        System.out.println(times.ok());
        assertThat(times.stdout()).contains("start of 3, warm");
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void everyJarInsideIsListedWithItsLicenceAndNoneHoldsNativeCode() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            List<String> names = jar.stream().map(ZipEntry::getName).toList();
            List<String> libraries = names.stream()
                    .filter(name -> name.matches("META-INF/akkad/.*-\\d.*\\.jar"))
                    .map(name -> name.substring("META-INF/akkad/".length()))
                    .toList();
            List<String> listed = new String(
                            jar.getInputStream(jar.getEntry("META-INF/akkad/THIRD-PARTY.txt"))
                                    .readAllBytes(),
                            UTF_8)
                    .lines()
                    .filter(line -> line.matches("\\S+:\\S+:\\S+  \\S.*"))
                    .map(line -> line.replaceFirst("\\S+:(\\S+):(\\S+) .*", "$1-$2.jar"))
                    .toList();

            assertThat(listed).containsExactlyInAnyOrderElementsOf(libraries).hasSizeGreaterThan(20);
            assertThat(libraries).noneMatch(name -> name.matches("(opentelemetry|okhttp|okio|kotlin).*"));
            assertThat(names).contains("META-INF/LICENSE", "META-INF/NOTICE", "META-INF/akkad/bom.cdx.xml");
            assertThat(names)
                    .filteredOn(name -> name.endsWith(".class"))
                    .allMatch(name -> name.startsWith("dev/akkad/embed/"));
            for (String library : libraries) {
                assertThat(entriesOfPacked(jar, library))
                        .isNotEmpty()
                        .noneMatch(name -> name.matches(".*\\.(so|dll|dylib|jnilib)"));
            }
        }
        assertThat(Files.size(JAR)).isLessThanOrEqualTo(35L << 20);
    }

    @Test
    void theEngineHasAJarOfItsOwnAndBringsAsm() throws IOException {
        try (ZipFile jar = new ZipFile(JAR.toFile())) {
            assertThat(entriesOfPacked(jar, "akkad-engine.jar"))
                    .contains(
                            "dev/akkad/sim/engine/EmbeddedEngine.class",
                            "dev/akkad/sim/engine/worlds/EmbeddedWorlds.class");
            assertThat(entriesOfPacked(jar, "akkad.jar"))
                    .contains("dev/akkad/sim/SimulatedCluster.class", "dev/akkad/sim/check/History.class")
                    .noneMatch(name -> name.startsWith("dev/akkad/sim/engine/"));
            assertThat(jar.stream().map(entry -> entry.getName().replaceFirst("-\\d.*", "")))
                    .contains("META-INF/akkad/asm", "META-INF/akkad/asm-commons", "META-INF/akkad/asm-tree");
        }
    }

    private static List<String> entriesOfPacked(ZipFile jar, String packed) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream in = new ZipInputStream(jar.getInputStream(jar.getEntry("META-INF/akkad/" + packed)))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    @Test
    void theServersJarLeavesAnApplicationItsLogging() throws IOException {
        Files.copy(Path.of("src/test/resources/embed/parallel/logback.xml"), directory.resolve("logback.xml"));
        Path program = Files.writeString(directory.resolve("Application.java"), """
                class Application {
                    public static void main(String[] arguments) {
                        org.slf4j.LoggerFactory.getLogger("application").info("starts");
                    }
                }
                """);

        Shell.Result run = java("-cp", "target/akkad.jar" + File.pathSeparator + directory, program.toString());

        assertThat(run.ok()).isEqualTo("own log: starts");
    }
}
