package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.it.cluster.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The third-party programs that {@code bin/check} fetches, to compare akkad with, to drive it and to observe it. A test
 * whose program is missing is aborted, and so reported as not run.
 */
public final class Judges {
    private static final Path TOOLS = Path.of(".cache/tools").toAbsolutePath();
    private static final String FROM_DEBIAN = "bin/check fetches it on Debian";
    private static final String FROM_CONDA = "bin/check fetches it if micromamba is installed";

    private static @Nullable String etcdVersion;

    private Judges() {}

    /** The reference etcd ("the judge"): 3.7, or 3.5 where no Go could build 3.7. */
    public static Path etcd() {
        return ofEtcd("AKKAD_ETCD", "etcd");
    }

    /** Its command-line client, of the same version. */
    public static Path etcdctl() {
        return ofEtcd("AKKAD_ETCDCTL", "etcdctl");
    }

    /** Its offline tool, of the same version. */
    public static Path etcdutl() {
        return ofEtcd("AKKAD_ETCDUTL", "etcdutl");
    }

    private static Path ofEtcd(String variable, String program) {
        Path path = locate(variable, "bin/" + program);
        require(
                "etcd",
                Files.isExecutable(path),
                "bin/check builds it if Go 1.27 is installed, or set AKKAD_ETCD, AKKAD_ETCDCTL and AKKAD_ETCDUTL");
        return path;
    }

    /** The version that etcd reports, such as {@code 3.7.4}. */
    public static synchronized String etcdVersion() {
        if (etcdVersion == null) {
            String first = Shell.run(Duration.ofMinutes(1), Map.of(), List.of(etcd().toString(), "--version"))
                    .lines()
                    .get(0);
            assertThat(first).startsWith("etcd Version: ");
            etcdVersion = first.substring("etcd Version: ".length());
        }
        return etcdVersion;
    }

    /** Whether the judge is 3.5. akkad behaves as 3.7, so tests list the differences that they tolerate. */
    public static boolean isEtcd35() {
        return etcdVersion().startsWith("3.5.");
    }

    /** The directory with etcd and etcdutl 3.5 or 3.6. */
    public static Path olderEtcd(String version) {
        Path directory = given("AKKAD_OLDER_ETCD").orElse(TOOLS).resolve("etcd-" + version);
        require(
                "older-etcd",
                Files.isExecutable(directory.resolve("etcd")),
                FROM_DEBIAN + " with Go 1.27, or set AKKAD_OLDER_ETCD");
        return directory;
    }

    /** Traces system calls. */
    public static Path strace() {
        return findAnywhere("strace", "AKKAD_STRACE");
    }

    /** Python with the clients that the tests drive. */
    public static Path python() {
        return find("python", "AKKAD_PYTHON", "bin/python3", FROM_DEBIAN);
    }

    /** Node with the clients that the tests drive. */
    public static Path node() {
        return find("node", "AKKAD_NODE", "bin/node", "bin/check fetches its clients if Node 26 is installed");
    }

    /** The browser for the page. */
    public static Path chromium() {
        return find("chromium", "AKKAD_CHROMIUM", "bin/chromium", FROM_DEBIAN);
    }

    /** Verifies systemd units; systemd's other tools are in the same directory. */
    public static Path systemdAnalyze() {
        return findAnywhere("systemd-analyze", "AKKAD_SYSTEMD_ANALYZE");
    }

    /** Creates certificates, and serves as an independent TLS client. */
    public static Path openssl() {
        return findAnywhere("openssl", "AKKAD_OPENSSL");
    }

    /** Installs the chart. */
    public static Path helm() {
        return find("helm", "AKKAD_HELM", "bin/helm", FROM_CONDA);
    }

    /** SeaweedFS, an S3 server. */
    public static Path weed() {
        return find("seaweedfs", "AKKAD_WEED", "bin/weed", FROM_CONDA);
    }

    /** The directory with MinIO, another S3 server, and its client {@code mc}. */
    public static Path minio() {
        return find("minio", "AKKAD_MINIO", "minio/bin", FROM_CONDA);
    }

    public static Path promtool() {
        return findAnywhere("promtool", "AKKAD_PROMTOOL");
    }

    /** The reference implementation of the encryption of backups. */
    public static Path age() {
        return findAnywhere("age", "AKKAD_AGE");
    }

    /** An HTTP client. */
    public static Path curl() {
        return findAnywhere("curl", "AKKAD_CURL");
    }

    /** Builds the Kotlin sample. */
    public static Path gradle() {
        return find("gradle", "AKKAD_GRADLE", "gradle/bin/gradle", FROM_CONDA);
    }

    /** The directory with the programs of a Kubernetes control plane. */
    public static Path kubernetes() {
        return find("kubernetes", "AKKAD_KUBERNETES", "kubernetes/bin", FROM_CONDA);
    }

    /** The directory with kubectl, CoreDNS, containerd, runc and the network plugins. */
    public static Path kubelets() {
        return find("kubelets", "AKKAD_KUBELETS", "kubelets/bin", FROM_CONDA);
    }

    /** The files of a minimal Debian. */
    public static Path debian() {
        Path root = TOOLS.resolve("debian");
        require("debian", Files.exists(root.resolve("etc/passwd")), FROM_DEBIAN);
        return root;
    }

    /** Requires what {@code src/test/tools/image} builds the image with. */
    public static void requireImageTools() {
        find("buildah", "AKKAD_BUILDAH", "bin/buildah", FROM_CONDA);
        require("base-image", Files.exists(TOOLS.resolve("base-image")), FROM_DEBIAN + ", as root");
    }

    /** A program of the system, which nothing fetches. */
    public static Path installed(String program) {
        return onPath(program).orElseGet(() -> abort(program + " is missing: install it with your package manager"));
    }

    /** Finds a program that most machines have, and that bin/check fetches otherwise. */
    private static Path findAnywhere(String program, String variable) {
        Path fetched = TOOLS.resolve("bin/" + program);
        Path place = Files.isExecutable(fetched) ? fetched : onPath(program).orElse(fetched);
        return find(program, variable, place.toString(), FROM_DEBIAN + "; elsewhere install it");
    }

    private static Optional<Path> onPath(String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** @param place where it is unless the variable names it */
    private static Path locate(String variable, String place) {
        given(variable).ifPresent(path -> assertThat(path).as(variable).isExecutable());
        return given(variable).orElseGet(() -> TOOLS.resolve(place));
    }

    private static Path find(String tool, String variable, String place, String remedy) {
        Path path = locate(variable, place);
        require(tool, Files.isExecutable(path), remedy + ", or set " + variable);
        return path;
    }

    private static Optional<Path> given(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(value -> !value.isEmpty())
                .map(Path::of);
    }

    /** Aborts the test if the tool is missing, but fails it if {@code bin/check} has reported no failed download. */
    private static void require(String tool, boolean isPresent, String remedy) {
        List<String> listed = words("AKKAD_CHECK_NEEDS");
        if (!listed.isEmpty()) {
            // Otherwise a group that omits a tool would pass wherever another group has fetched it before.
            assertThat(listed)
                    .as("the needs of this test's group in src/test/groups")
                    .contains(tool);
            assertThat(isPresent || words("AKKAD_CHECK_MISSING").contains(tool))
                    .as("%s is where bin/check has put it", tool)
                    .isTrue();
        }
        assumeTrue(isPresent, tool + " is missing: " + remedy);
    }

    private static List<String> words(String variable) {
        String value = System.getenv().getOrDefault(variable, "").strip();
        return value.isEmpty() ? List.of() : List.of(value.split(" ", -1));
    }
}
