package dev.akkad.it.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Manual;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.membership.version.Build;
import dev.akkad.server.config.Version;
import dev.akkad.server.tracing.SpanCollector;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Debian package, installed into a private root: its contents, that it runs, and what removal leaves behind. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@Group.Packages
@AsProcesses
@SharesTheMachine
final class DeployIT {
    private static final Path PACKAGE = Program.CHECKOUT.resolve("target/akkad.deb");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** systemd's exposure score, times ten: 100 is unsafe, below 20 is good. */
    private static final int EXPOSURE_MAX = 15;

    /** Prints each datagram as one line, until the service reports that it is stopping. */
    private static final String LISTENER = """
            import socket, sys
            manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            manager.bind(sys.argv[1])
            print("listening", flush=True)
            state = ""
            while "STOPPING=1" not in state.split("\\n"):
                state = manager.recv(4096).decode()
                print(state.replace("\\n", " "), flush=True)
            """;

    @TempDir
    Path root;

    @Test
    void theInstalledPackageServesAndRemovalKeepsItsData() throws Exception {
        install();
        assertThat(inRoot("usr/bin/akkad")).isSymbolicLink();
        assertThat(inRoot("usr/bin/akkad").toRealPath())
                .isEqualTo(inRoot("usr/share/akkad/bin/akkad").toRealPath());
        assertThat(inRoot("etc/default/akkad")).hasSameTextualContentAs(Path.of("deploy/default/akkad"));
        assertThat(inRoot("etc/passwd")).content().contains("akkad:x:", ":/var/lib/akkad:");
        assertThat(Shell.run(LIMIT, Map.of(), List.of(launcher(), "--version")).ok())
                .isEqualTo(Version.text().strip());
        SortedMap<Path, String> installed = FileTree.hashes(inRoot("usr"));

        serveOnce(Map.of());
        // As without a home and with a /tmp that is noexec: no library can be unpacked.
        serveOnce(
                Map.of("AKKAD_CACHE_DIR", "/proc/none", "AKKAD_JAVA_OPTS", "-Xmx256m -Dio.netty.native.workdir=/proc"));
        assertThat(FileTree.hashes(inRoot("usr"))).as("what is installed").isEqualTo(installed);

        String settings = "ETCD_NAME=mine\n";
        Files.writeString(inRoot("etc/default/akkad"), settings);
        install();
        assertThat(inRoot("etc/default/akkad")).as("after an upgrade").hasContent(settings);

        dpkg("--remove", "akkad");
        assertThat(belonging("usr")).isEmpty();
        assertThat(inRoot("etc/default/akkad")).hasContent(settings);
        dpkg("--purge", "akkad");
        assertThat(belonging("etc/default")).isEmpty();
        assertThat(inRoot("var/cache/akkad")).doesNotExist();
        assertThat(inRoot("var/lib/akkad/data")).as("the data").isNotEmptyDirectory();
        assertThat(inRoot("etc/passwd")).as("its owner").content().contains("akkad:x:");
    }

    @Test
    void thePackageHasTheExpectedContents() {
        List<String> files = Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(Judges.installed("dpkg-deb").toString(), "--contents", PACKAGE.toString()))
                .lines();
        Shell.Result control = Shell.run(
                LIMIT, Map.of(), List.of(Judges.installed("dpkg-deb").toString(), "--info", PACKAGE.toString()));

        assertThat(files).allMatch(line -> line.contains(" root/root ") || line.contains(" 0/0 "));
        for (String file : List.of(
                "-rwxr-xr-x usr/share/akkad/bin/akkad",
                "-rwxr-xr-x usr/share/akkad/bin/hand-over",
                "-rw-r--r-- usr/share/akkad/bin/jvm/common.args",
                "-rw-r--r-- usr/share/akkad/bin/jvm/commands.sh",
                "lrwxrwxrwx usr/bin/akkadctl -> ../share/akkad/bin/akkadctl",
                "lrwxrwxrwx usr/bin/akkadutl -> ../share/akkad/bin/akkadutl",
                "-rw-r--r-- usr/share/akkad/akkad.jar",
                "-rw-r--r-- usr/share/akkad/akkad-ctl.jar",
                "-rw-r--r-- usr/share/akkad/akkad-sim.jar",
                "-rw-r--r-- usr/share/akkad/akkad-bench.jar",
                "-rw-r--r-- usr/share/akkad/mutants.jar",
                "-rw-r--r-- usr/lib/systemd/system/akkad.service",
                "-rw-r--r-- usr/share/man/man1/akkad.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkad-lab.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkad-local.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkad-bench.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkad-sim.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkad-snapshot.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkadctl.1.gz",
                "-rw-r--r-- usr/share/man/man1/akkadutl.1.gz",
                "-rw-r--r-- usr/share/bash-completion/completions/akkadctl",
                "-rw-r--r-- usr/share/zsh/vendor-completions/_akkad",
                "-rw-r--r-- usr/share/doc/akkad/docs/README.md",
                "-rw-r--r-- usr/share/doc/akkad/changelog.gz",
                "-rw-r--r-- usr/share/doc/akkad/bom.cdx.xml",
                "-rw-r--r-- usr/share/doc/akkad/licences/leveldbjni.txt",
                "-rw-r--r-- usr/share/doc/akkad/copyright")) {
            String[] parts = file.split(" ", 2);
            assertThat(files).anyMatch(line -> line.startsWith(parts[0]) && line.endsWith(" ./" + parts[1]));
        }
        assertThat(control.ok()).contains("java25-runtime-headless", " Version: " + Build.VERSION + "\n");
    }

    @Test
    void whateverTheManualLinksToIsShipped() {
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                Judges.installed("dpkg-deb").toString(),
                                "--extract",
                                PACKAGE.toString(),
                                root.toString()))
                .ok();

        assertThat(Manual.linkedFiles(inRoot("usr/share/doc/akkad")))
                .isNotEmpty()
                .allMatch(Files::exists);
    }

    @Test
    void theServerShipsWithoutTheEmbeddedEngineAndItsLibraries() throws IOException {
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                Judges.installed("dpkg-deb").toString(),
                                "--extract",
                                PACKAGE.toString(),
                                root.toString()))
                .ok();
        Path home = inRoot("usr/share/akkad");

        assertThat(home.resolve("akkad.jar")).hasSameBinaryContentAs(Path.of("target/akkad.jar"));
        try (JarFile jar = new JarFile(home.resolve("akkad.jar").toFile());
                Stream<Path> libraries = Files.list(home.resolve("lib"))) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .contains("dev/akkad/Main.class")
                    .noneMatch(name -> name.startsWith("dev/akkad/sim/engine/") || name.startsWith("dev/akkad/embed/"));
            assertThat(libraries.map(library -> home.relativize(library).toString()))
                    .containsExactlyInAnyOrder(jar.getManifest()
                            .getMainAttributes()
                            .getValue("Class-Path")
                            .split(" ", -1))
                    .noneMatch(library -> library.matches("lib/(asm|s3|aws|opentelemetry|okhttp|okio|kotlin).*"));
        }
        assertThat(home.resolve("s3/s3.jar")).exists();
        assertThat(home.resolve("tracing/opentelemetry-exporter-otlp.jar")).exists();
        assertThat(home.resolve("tracing/opentelemetry-proto.jar")).doesNotExist();
        assertThat(home.resolve("bin/checkout.sh")).doesNotExist();
    }

    @Test
    void theSumsCoverEveryDownload() {
        String check = "cd \"$0\" && LC_ALL=C sha256sum --check SHA256SUMS";

        assertThat(Shell.run(LIMIT, Map.of(), List.of("sh", "-c", check, Dist.DIRECTORY.toString()))
                        .lines())
                .containsExactlyInAnyOrder(
                        Dist.NAME + ".tar.gz: OK",
                        Dist.NAME_WITH_RUNTIME + ".tar.gz: OK",
                        Dist.PACKAGE.getFileName() + ": OK");
        assertThat(Dist.PACKAGE).hasSameBinaryContentAs(PACKAGE);
    }

    @Test
    void theBillOfMaterialsHasEachLibraryWithTodaysLicence() {
        Path share = Path.of("target/stage/usr/share");
        List<Path> jars = Stream.of("lib", "s3", "tracing")
                .flatMap(folder -> Manual.files(share + "/akkad/" + folder, ".jar").stream())
                .toList();

        assertThat(Manual.read(share.resolve("doc/akkad/THIRD-PARTY.txt"))
                        .lines()
                        .filter(line -> line.matches("\\S+:\\S+:\\S+  \\S.*")))
                .as("the jars, and jsdiff")
                .hasSize(jars.size() + 1);
        assertThat(share.resolve("doc/akkad/bom.cdx.xml"))
                .content()
                .contains("protobuf-java@3.25.5")
                .doesNotContain("BUSL");
    }

    /** The copy that Akka publishes overflows the stack. */
    @Test
    void theProtobufWithinAkkaLimitsTheNestingOfGroups() throws Exception {
        Path jar = Path.of("target/stage/usr/share/akkad/lib/akka-protobuf-v3_2.13-2.8.5.jar");
        byte startOfGroup = 0x0b;
        byte[] nested = new byte[1 << 20];
        Arrays.fill(nested, startOfGroup);

        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            Class<?> type = loader.loadClass("akka.protobufv3.internal.CodedInputStream");
            Object input = type.getMethod("newInstance", byte[].class).invoke(null, nested);

            assertThatThrownBy(() -> type.getMethod("skipMessage").invoke(input))
                    .cause()
                    .hasMessageContaining("too many levels of nesting");
        }
    }

    /** The one with a runtime runs in {@link ImageIT}. */
    @Test
    void theArchiveRunsWhereverItIsUnpacked() throws IOException {
        Path place = Files.createDirectory(root.resolve("my tools"));
        Shell.run(LIMIT, Map.of(), List.of("tar", "xf", Dist.archive(Dist.NAME).toString(), "-C", place.toString()))
                .ok();
        Path home = place.resolve(Dist.NAME);

        try (SpanCollector collector = new SpanCollector();
                TestCluster cluster = TestCluster.create(1, collector.flags(1_000_000))) {
            cluster.member(0).program(home.resolve("bin/akkad")).environment("AKKAD_CACHE_DIR", place.toString());
            cluster.startAll();
            List<String> put = List.of(home + "/bin/akkadctl", "--endpoints=" + cluster.endpoints(), "put", "k", "v");
            assertThat(Shell.run(LIMIT, environment(), put).ok()).isEqualTo("OK");
            Eventually.holds("a span arrives", LIMIT, () -> !collector.spans().isEmpty());
            String backup = "cd \"$0\"; bin/akkadctl $1 snapshot save b.db; bin/akkadctl $1 snapshot restore b.db";
            Shell.run(LIMIT, environment(), List.of("sh", "-ec", backup, home.toString(), put.get(1)))
                    .ok();
            assertThat(home.resolve("default.etcd")).isNotEmptyDirectory();
            assertThat(new Curl(cluster.member(0).clientUrl()).run("/metrics").body())
                    .contains("akkad_build_info{version=\"" + Build.VERSION + "\"} 1");
        }
        List<String> mutant = List.of(
                home + "/bin/akkad", "sim", "--scenario=stale-read", "--seed=1", "--mutant=read-local", "--no-shrink");
        assertThat(Shell.run(LIMIT, environment(), mutant).stdout()).contains("SAFETY");
        assertThat(home.resolve("share/man/man1/akkad.1.gz")).isNotEmptyFile();
        assertThat(home.resolve("share/bash-completion/completions/akkad"))
                .content()
                .contains("complete ");
        assertThat(home.resolve("share/doc/akkad/deploy/kubernetes/akkad.yaml"))
                .content()
                .contains("image: akkad:" + Build.VERSION.replaceAll("[~+]", "-") + "\n");
    }

    /** The options of the manual are those of {@code --help}, which is that of the parser. */
    @Test
    void theManualNamesEveryFlagOfTheHelp() throws Exception {
        Shell.run(LIMIT, Map.of(), List.of("src/build/man-pages", root.toString()))
                .ok();
        String page = Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of("gzip", "-cd", root.resolve("akkad.1.gz").toString()))
                .ok()
                .replace("\\-", "-");
        Path help = Path.of("src/main/resources/dev/akkad/server/help.txt");

        try (Stream<String> lines = Files.lines(help)) {
            assertThat(lines.filter(line -> line.startsWith("  --"))
                            .map(line -> line.strip().split(" ", 2)[0]))
                    .hasSizeGreaterThan(30)
                    .allSatisfy(flag -> assertThat(page).contains("\\fB" + flag + "\\fR"));
        }
        assertThat(page).doesNotContain("@OPTIONS@", "@VERSION@");
    }

    @ParameterizedTest
    @ValueSource(strings = {"akkad.service", "akkad-backup.service", "akkad-backup-verify.service"})
    void theUnitIsValidAndHasLowExposure(String name) throws Exception {
        install();
        Path unit = root.resolve(name);
        // systemd-analyze looks for the unit's executable, which is in this root.
        Files.writeString(
                unit,
                Files.readString(inRoot("usr/lib/systemd/system/" + name))
                        .replace("ExecStart=/usr/bin/akkad", "ExecStart=" + launcher()));
        Shell.Result verified = systemdAnalyze("verify", "--man=no", unit.toString());
        Shell.Result exposure =
                systemdAnalyze("security", "--offline=true", "--threshold=" + EXPOSURE_MAX, unit.toString());

        assertThat(verified.exit()).as("%s", verified).isZero();
        assertThat(verified.stdout() + verified.stderr()).doesNotContain(name);
        assertThat(exposure.exit()).as("%s", exposure).isZero();
    }

    /** Starts the service as its unit would, puts a key, and ends it. */
    private void serveOnce(Map<String, String> more) throws Exception {
        List<Integer> ports = Ports.free(2);
        Path notify = root.resolve("notify");
        Files.deleteIfExists(notify);
        Path told = root.resolve("told");
        Process listener = start(told, Map.of(), Judges.python().toString(), "-c", LISTENER, notify.toString());
        Eventually.holds("the manager listens", LIMIT, () -> text(told).contains("listening"));
        Map<String, String> variables = new java.util.HashMap<>(environment());
        variables.putAll(more);
        variables.put("NOTIFY_SOCKET", notify.toString());
        variables.put("ETCD_DATA_DIR", inRoot("var/lib/akkad/data").toString());
        variables.put("ETCD_LISTEN_CLIENT_URLS", "http://127.0.0.1:" + ports.get(0));
        variables.put("ETCD_ADVERTISE_CLIENT_URLS", "http://127.0.0.1:" + ports.get(0));
        variables.put("ETCD_LISTEN_PEER_URLS", "http://127.0.0.1:" + ports.get(1));
        variables.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://127.0.0.1:" + ports.get(1));
        variables.put("ETCD_INITIAL_CLUSTER", "default=http://127.0.0.1:" + ports.get(1));
        Path log = root.resolve("log");
        Process member = start(log, variables, launcher());
        try {
            Eventually.holds("the manager hears that it is ready", LIMIT, () -> {
                assertThat(member.isAlive()).as(text(log)).isTrue();
                return text(told).contains("READY=1 ");
            });
            assertThat(text(log)).contains("ready to serve client requests");
            try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), ports.get(0))) {
                probe.getOutputStream().write("GET /livez HTTP/1.0\n\n".getBytes(UTF_8));
                assertThat(probe.getInputStream().readAllBytes())
                        .asString(UTF_8)
                        .as("with bare line feeds")
                        .contains(" 200 OK");
            }
            Etcdctl etcdctl = new Etcdctl("127.0.0.1:" + ports.get(0));
            assertThat(etcdctl.run("put", "installed", "yes").ok()).isEqualTo("OK");
            assertThat(etcdctl.run("get", "installed", "--print-value-only").ok())
                    .isEqualTo("yes");

            Shell.signal("TERM", member.pid());
            assertThat(Shell.ends(member, LIMIT)).isTrue();
            assertThat(member.exitValue()).as(text(log)).isZero();
            assertThat(listener.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .as("the manager hears that it stops")
                    .isTrue();
        } finally {
            Shell.destroy(member);
            Shell.destroy(listener);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Process start(Path output, Map<String, String> environment, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        Leftovers.watch(process);
        return process;
    }

    private Map<String, String> environment() {
        return Map.of(
                "AKKAD_CACHE_DIR",
                inRoot("var/cache/akkad").toString(),
                "AKKAD_JAVA_OPTS",
                "-Xmx256m",
                "AKKAD_NO_BUILD",
                "1");
    }

    private void install() {
        new PackageRoot(root).install(PACKAGE);
    }

    private void dpkg(String... arguments) {
        new PackageRoot(root).dpkg(arguments);
    }

    private static Shell.Result systemdAnalyze(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Judges.systemdAnalyze().toString()));
        command.addAll(Arrays.asList(arguments));
        return Shell.run(LIMIT, Map.of("SYSTEMD_PAGER", "cat", "SYSTEMD_COLORS", "0"), command);
    }

    private String launcher() {
        return inRoot("usr/bin/akkad").toString();
    }

    private Path inRoot(String path) {
        return root.resolve(path);
    }

    /** All files named after akkad below a directory. */
    private List<Path> belonging(String directory) throws IOException {
        if (!Files.exists(inRoot(directory))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(inRoot(directory))) {
            return files.filter(path -> path.getFileName().toString().startsWith("akkad"))
                    .toList();
        }
    }
}
