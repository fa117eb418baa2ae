package dev.akkad.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * An earlier release of akkad, to run beside this one: built from the history of this repository, once, and kept in the
 * user's cache directory, where later checkouts find it too.
 */
final class Release {
    /** The first one. */
    static final Release FIRST = new Release("31d0aa7");

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Skips the linters and the tests, which the release has passed. It only has to run. */
    private static final String BUILD = """
            cd "$PART"
            git -C "$CHECKOUT" archive --output="$PART/sources.tar" "$COMMIT" pom.xml mvnw .mvn bin deploy src/main \\
              LICENSE NOTICE CHANGELOG.md
            tar xf sources.tar
            sed -i.as-it-was -e '/-Xplugin:ErrorProne/d' -e '/-Werror/d' pom.xml
            ./mvnw -q -Dmaven.test.skip=true pre-integration-test
            mkdir -p done/target
            mv bin done
            mv target/akkad.jar target/akkad.deb target/lib done/target
            """;

    private final String commit;

    private Release(String commit) {
        this.commit = commit;
    }

    /** Its {@code bin/akkad}. */
    Path executable() {
        return home().resolve("bin/akkad");
    }

    /** Its Debian package. */
    Path deb() {
        return home().resolve("target/akkad.deb");
    }

    private synchronized Path home() {
        Path home = userCache().resolve("akkad/packaged-releases").resolve(commit);
        if (!Files.exists(home)) {
            assertHistoryIsThere();
            try {
                build(home);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return home;
    }

    private static Path userCache() {
        String named = System.getenv("XDG_CACHE_HOME");
        return named == null || named.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(named);
    }

    private void assertHistoryIsThere() {
        Shell.Result found = Shell.run(
                LIMIT,
                Map.of(),
                List.of("git", "-C", Program.CHECKOUT.toString(), "cat-file", "-e", commit + "^{commit}"));
        assertThat(found.exit())
                .as(
                        "commit %s, the release to build, is not in the history of %s: this test needs a full clone"
                                + " (git fetch --unshallow)%n%s",
                        commit, Program.CHECKOUT, found)
                .isZero();
    }

    /** Builds in a separate directory, so that a partial build is never visible. */
    private void build(Path home) throws IOException {
        Path part = Files.createTempDirectory(Files.createDirectories(home.getParent()), commit + "-");
        try {
            Map<String, String> environment = Map.of(
                    "PART", part.toString(),
                    "CHECKOUT", Program.CHECKOUT.toString(),
                    "COMMIT", commit,
                    "JAVA_HOME", System.getProperty("java.home"));
            Shell.run(LIMIT, environment, List.of("sh", "-e", "-c", BUILD)).ok();
            Files.move(part.resolve("done"), home);
        } finally {
            FileTree.delete(part);
        }
    }
}
