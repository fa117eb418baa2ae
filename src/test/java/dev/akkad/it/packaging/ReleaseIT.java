package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code deploy/release}, on a commit of the working copy. */
@Group.Release
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class ReleaseIT {
    @TempDir
    Path directory;

    private Shell.Result run(String script) {
        return Shell.run(
                Duration.ofMinutes(12),
                Map.of(
                        "CHECKOUT",
                        Program.CHECKOUT.toString(),
                        "HELM",
                        Judges.helm().toString(),
                        "AKKAD_VERSION",
                        "",
                        "MAVEN_OPTS",
                        "-XX:TieredStopAtLevel=1"),
                List.of("bash", "-euo", "pipefail", "-c", "cd \"$0\"\n" + script, directory.toString()));
    }

    @Test
    void twoBuildsOfOneCommitAreEqualAndKnowTheirVersion() {
        String version = run("""
                mkdir first
                git -C "$CHECKOUT" ls-files -z | tar -c -C "$CHECKOUT" --null -T - | tar -x -C first
                git -C first init -q; git -C first add -fA
                git -C first -c user.name=test -c user.email=test@example.org commit -qm Release
                git clone -q first 'second clone'
                first/deploy/version""").ok();

        run("first/deploy/release one").ok();
        run("umask 077; TZ=Asia/Tokyo 'second clone/deploy/release' two").ok();

        assertThat(directory.resolve("two/SHA256SUMS")).hasSameTextualContentAs(directory.resolve("one/SHA256SUMS"));
        assertThat(run("cd one; sha256sum --check SHA256SUMS").lines()).hasSize(9);
        assertThat(directory.resolve("one/akkad_" + version + "_all.deb")).exists();
        assertThat(run("tar xf one/*-sources.tar.gz; akkad-*-sources/deploy/version")
                        .ok())
                .isEqualTo(version);
        assertThat(run("\"$HELM\" template one/*.tgz --set image.repository=akkad")
                        .ok())
                .contains("image: akkad:" + version.replaceAll("[~+]", "-"));
        assertThat(run("first/deploy/release one").stderr()).contains("is not empty");
        assertThat(run("echo >>first/pom.xml; first/deploy/release three").stderr())
                .contains("commit your changes");
    }
}
