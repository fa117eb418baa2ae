package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The third-party programs that {@code bin/check} fetches, to compare akkad with, to drive it and to observe it. */
public final class Judges {
    private static final Path FETCHED = Path.of(".cache/tools/bin").toAbsolutePath();

    private Judges() {}

    /** The reference etcd ("the judge"): 3.7, or 3.5 where no Go could build 3.7. */
    public static Path etcd() {
        return find("AKKAD_ETCD", "etcd");
    }

    /** Its command-line client, of the same version. */
    public static Path etcdctl() {
        return find("AKKAD_ETCDCTL", "etcdctl");
    }

    /** Its offline tool, of the same version. */
    public static Path etcdutl() {
        return find("AKKAD_ETCDUTL", "etcdutl");
    }

    /** The version that etcd reports, such as {@code 3.7.4}. */
    public static String etcdVersion() {
        return Version.OF_ETCD;
    }

    /** Whether the judge is 3.5. akkad behaves as 3.7, so tests list the differences that they tolerate. */
    public static boolean isEtcd35() {
        return etcdVersion().startsWith("3.5.");
    }

    /** Determined once. */
    private static final class Version {
        private static final String OF_ETCD = ask();

        private static String ask() {
            try {
                Process etcd = new ProcessBuilder(etcd().toString(), "--version").start();
                String first = new String(etcd.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .orElse("");
                assertThat(first).startsWith("etcd Version: ");
                return first.substring("etcd Version: ".length());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The directory with etcd and etcdutl 3.5 or 3.6. */
    public static Path olderEtcd(String version) {
        requireListed("older-etcd");
        String given = System.getenv().getOrDefault("AKKAD_OLDER_ETCD", "");
        Path directory = (given.isEmpty() ? FETCHED.getParent() : Path.of(given)).resolve("etcd-" + version);
        assertThat(directory.resolve("etcd"))
                .as("run 'bin/check --long follow', or set AKKAD_OLDER_ETCD to a directory with etcd-3.5 and etcd-3.6")
                .isExecutable();
        return directory;
    }

    /** Traces system calls. */
    public static Path strace() {
        return find("AKKAD_STRACE", "strace");
    }

    /** Python with the clients that the tests drive. */
    public static Path python() {
        requireListed("python");
        return find("AKKAD_PYTHON", "python3");
    }

    /** Node with the clients that the tests drive. */
    public static Path node() {
        requireListed("node");
        return find("AKKAD_NODE", "node");
    }

    /** The browser for the page. */
    public static Path chromium() {
        requireListed("chromium");
        return find("AKKAD_CHROMIUM", "chromium");
    }

    /** Verifies systemd units; systemd's other tools are in the same directory. */
    public static Path systemdAnalyze() {
        requireListed("systemd-analyze");
        Path installed = Path.of("/usr/bin/systemd-analyze");
        boolean own = System.getenv("AKKAD_SYSTEMD_ANALYZE") == null && Files.isExecutable(installed);
        return own ? installed : find("AKKAD_SYSTEMD_ANALYZE", "systemd-analyze");
    }

    /** Creates certificates, and serves as an independent TLS client. */
    public static Path openssl() {
        return findAnywhere("AKKAD_OPENSSL", "openssl");
    }

    /** Installs the chart. */
    public static Path helm() {
        requireListed("helm");
        return find("AKKAD_HELM", "helm");
    }

    /** SeaweedFS, an S3 server. */
    public static Path weed() {
        requireListed("seaweedfs");
        return find("AKKAD_WEED", "weed");
    }

    /** The directory with MinIO, another S3 server, and its client {@code mc}. */
    public static Path minio() {
        requireListed("minio");
        String given = System.getenv().getOrDefault("AKKAD_MINIO", "");
        Path directory = given.isEmpty() ? FETCHED.resolveSibling("minio/bin") : Path.of(given);
        assertThat(directory)
                .as("MinIO: install micromamba and run 'bin/check --long s3', or set AKKAD_MINIO")
                .isDirectory();
        return directory;
    }

    /** The reference implementation of the encryption of backups. */
    public static Path age() {
        requireListed("age");
        return findAnywhere("AKKAD_AGE", "age");
    }

    /** An HTTP client. */
    public static Path curl() {
        return findAnywhere("AKKAD_CURL", "curl");
    }

    /** Builds the Kotlin sample. */
    public static Path gradle() {
        requireListed("gradle");
        String given = System.getenv().getOrDefault("AKKAD_GRADLE", "");
        Path program = given.isEmpty() ? FETCHED.resolveSibling("gradle/bin/gradle") : Path.of(given);
        assertThat(program)
                .as("Gradle: install micromamba and run 'bin/check --samples', or set AKKAD_GRADLE")
                .isExecutable();
        return program;
    }

    /** The directory with the programs of a Kubernetes control plane. */
    public static Path kubernetes() {
        requireListed("kubernetes");
        String given = System.getenv().getOrDefault("AKKAD_KUBERNETES", "");
        Path directory = given.isEmpty() ? FETCHED.resolveSibling("kubernetes/bin") : Path.of(given);
        assertThat(directory)
                .as("Kubernetes: install micromamba and run 'bin/check --long kubernetes', or set AKKAD_KUBERNETES")
                .isDirectory();
        return directory;
    }

    /** The files of a minimal Debian. */
    public static Path debian() {
        requireListed("debian");
        Path root = FETCHED.resolveSibling("debian");
        assertThat(root.resolve("etc/passwd"))
                .as("run 'bin/check --tools' once")
                .exists();
        return root;
    }

    /** Without this check, a group that omits a tool would pass wherever another group has fetched it before. */
    private static void requireListed(String tool) {
        String listed = System.getenv("AKKAD_CHECK_NEEDS");
        if (listed != null) {
            assertThat(listed.split(" ", -1))
                    .as("the needs of this test's group in src/test/groups")
                    .contains(tool);
        }
    }

    /** Finds a program that most machines have, and that bin/check fetches otherwise. */
    private static Path findAnywhere(String variable, String program) {
        String path = System.getenv().getOrDefault("PATH", "");
        return System.getenv(variable) != null || Files.isExecutable(FETCHED.resolve(program))
                ? find(variable, program)
                : Arrays.stream(path.split(":", -1))
                        .map(directory -> Path.of(directory, program))
                        .filter(Files::isExecutable)
                        .findFirst()
                        .orElseGet(() -> find(variable, program));
    }

    private static Path find(String variable, String program) {
        String given = System.getenv(variable);
        Path path = given == null ? FETCHED.resolve(program) : Path.of(given);
        // A missing judge fails the test: skipping would let a machine without one call akkad compatible.
        assertThat(path)
                .as("%s: run 'bin/check --tools' once, or set %s", program, variable)
                .isExecutable();
        return path;
    }
}
