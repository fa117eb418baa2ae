package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * An earlier release of akkad, to run beside this one: built from the history of this repository, once, and kept in the
 * user's cache directory, where later checkouts find it too.
 */
public enum Release {
    /** 0.3.0. */
    SIXTH("a29b3f5e", """
            git -C "$CHECKOUT" archive "$COMMIT" src/build | tar x
            ./mvnw -q -Dmaven.test.skip=true -Dakkad.packages.skip -Pcluster package
            mv target/akkad-ctl.jar target/s3 done/target
            """);

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final String BUILD = """
            cd "$PART"
            git -C "$CHECKOUT" archive --output="$PART/sources.tar" "$COMMIT" pom.xml mvnw .mvn bin deploy src/main \\
              LICENSE NOTICE CHANGELOG.md
            tar xf sources.tar
            mkdir -p done/target
            sh -e -c "$STEPS"
            mv bin done
            mv target/akkad.jar target/lib done/target
            """;

    private final String commit;
    private final String steps;

    /** @param steps skip the linters and the tests, which the release has passed: it only has to run */
    Release(String commit, String steps) {
        this.commit = commit;
        this.steps = steps;
    }

    /** Its {@code bin/akkad}. */
    Path executable() {
        return home().resolve("bin/akkad");
    }

    /** Has its {@code bin}, and its jars in {@code target}. */
    public Path home() {
        if (!Files.exists(directory())) {
            assertHistoryIsThere();
            try {
                build(directory());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return directory();
    }

    /** Named after the steps too, because a build by other steps may lack files. */
    private Path directory() {
        return userCache().resolve("akkad/packaged-releases/%s-%08x".formatted(commit, steps.hashCode()));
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
                    "STEPS", steps,
                    "JAVA_HOME", System.getProperty("java.home"));
            Shell.run(LIMIT, environment, List.of("sh", "-e", "-c", BUILD)).ok();
            Files.move(part.resolve("done"), home);
        } catch (FileAlreadyExistsException e) {
            // A test in another JVM has built the same release meanwhile.
        } finally {
            FileTree.delete(part);
        }
    }
}
