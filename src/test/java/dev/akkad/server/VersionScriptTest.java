package dev.akkad.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code deploy/version}, and the places that follow it. */
final class VersionScriptTest {
    private static final String COMMIT = "git -c user.name=a -c user.email=a@example.org commit -q --allow-empty -m c";
    private static final String WITH_LAUNCHER = "mkdir bin; echo readonly etcd_version=3.7.4 >bin/akkad; ";

    @TempDir
    Path directory;

    /** Runs in a copy of the script beside a pom of this version. */
    private String run(String pomVersion, String script) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(directory, "sources");
        Files.copy(
                Path.of("deploy/version"),
                Files.createDirectory(home.resolve("deploy")).resolve("version"));
        Files.writeString(home.resolve("pom.xml"), "  <version>" + pomVersion + "</version>\n");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
        builder.environment().remove("AKKAD_VERSION");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void commitsSortBetweenTheReleases() throws Exception {
        Judges.installed("dpkg");
        String script = """
                git init -q
                former=0.1.0
                for i in 1 2 3 4 5 6 7 8 9 10 11; do
                  %s
                  dpkg --compare-versions $former lt $(deploy/version)
                  former=$(deploy/version)
                done
                dpkg --compare-versions $former lt 0.2.0
                echo $former $(deploy/version --tag)
                """.formatted(COMMIT);

        assertThat(run("0.2.0-SNAPSHOT", script)).matches("0\\.2\\.0~11\\+g(\\p{XDigit}{7}) 0\\.2\\.0-11-g\\1");
    }

    @Test
    void aReleaseHasItsPlainVersion() throws Exception {
        assertThat(run("0.2.0", "git init -q; " + COMMIT + "; deploy/version")).isEqualTo("0.2.0");
    }

    @Test
    void withoutHistoryTheVersionIsAnArgument() throws Exception {
        assertThat(run("0.2.0-SNAPSHOT", "deploy/version"))
                .contains("set AKKAD_VERSION")
                .endsWith("\n0.2.0~0");
        assertThat(run("0.2.0-SNAPSHOT", "AKKAD_VERSION=0.2.0~7+gabc deploy/version"))
                .isEqualTo("0.2.0~7+gabc");
        assertThat(run("0.2.0-SNAPSHOT", "! AKKAD_VERSION=v1/2 deploy/version")).contains("is no version");
    }

    @Test
    void kubeadmGetsNumbersThatItCanCompare() throws Exception {
        String script =
                WITH_LAUNCHER + "deploy/version --kubeadm; AKKAD_VERSION=0.2.0~708+gabc deploy/version --kubeadm";

        assertThat(run("0.2.0", script).lines()).containsExactly("3.7.4-akkad.0.2.0.release", "3.7.4-akkad.0.2.0.708");
    }

    /** Nodes keep an image that they have, so a patched one needs a tag of its own. */
    @ParameterizedTest
    @CsvSource({
        "0.2.0+site1, 0.2.0.release.site1",
        "0.2.0+site.2+b, 0.2.0.release.site.2.b",
        "0.2.0+gabc, 0.2.0.release.gabc",
        "0.2.0+site~1, 0.2.0.release.site.1",
        "0.2.0~708+site1, 0.2.0.708.site1",
        "0.2.0~708+gamma, 0.2.0.708.gamma",
        "0.2.0~708+gabc+site1, 0.2.0.708.site1",
        "0.2.0~708+gabc.site1, 0.2.0.708.site1"
    })
    void kubeadmsTagKeepsTheSuffixOfAPatchedBuild(String version, String tag) throws Exception {
        assertThat(run("0.2.0", WITH_LAUNCHER + "AKKAD_VERSION=" + version + " deploy/version --kubeadm"))
                .isEqualTo("3.7.4-akkad." + tag);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0+", "0.2.0+site..1", "0.2.0+site.01"})
    void kubeadmGetsNoTagThatIsNoSemanticVersion(String version) throws Exception {
        assertThat(run("0.2.0", WITH_LAUNCHER + "! AKKAD_VERSION=" + version + " deploy/version --kubeadm"))
                .startsWith("deploy/version: kubeadm cannot read");
    }

    @Test
    void whatPeopleCopyNamesTheVersionOfThePom() throws IOException {
        Matcher pom = Pattern.compile("(?m)^  <version>((.*?)(-SNAPSHOT)?)</version>")
                .matcher(Files.readString(Path.of("pom.xml")));
        assertThat(pom.find()).isTrue();

        assertThat(Path.of("CHANGELOG.md")).content().contains("\n## " + pom.group(2));
        assertThat(Path.of("docs/develop/embedding.md")).content().contains("<version>" + pom.group(1) + "</version>");
        assertThat(Path.of("src/it/kotlin/gradle.properties")).hasContent("akkad.version=" + pom.group(1));
        try (Stream<Path> samples = Files.list(Path.of("src/it"))) {
            assertThat(samples.filter(sample -> Files.isDirectory(sample) && !sample.endsWith("kotlin")))
                    .isNotEmpty()
                    .allSatisfy(sample -> assertThat(sample.resolve("pom.xml"))
                            .content()
                            .contains("<akkad.version>" + pom.group(1) + "<"));
        }
    }
}
