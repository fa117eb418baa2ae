package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/run} in a repository of its own, where {@code bin/check} only moves a clock and writes a report. */
final class CiScriptTest {
    private static final String GROUPS = """
            # name tier seconds needs subject
            check check 600 - the default tier
            a faults 720 - one
            b faults 720 - two
            c faults 720 - three
            d judges 720 - four
            e judges 720 - five
            f judges 60 - a short one
            """;

    /** Takes its seconds times {@code SLOWNESS}, then runs the file that is named after the group, if there is one. */
    private static final String CHECK = """
            #!/bin/bash
            name=${2:-check} report=target/test-reports/${2:-check}
            echo "$name" >>ran
            echo $(($(<clock) + SLOWNESS * $(awk -v name="$name" '$1 == name { print $3 }' src/test/groups))) >clock
            mkdir -p "$report"
            echo '<testsuite tests="2" failures="0">' >"$report/TEST-One.xml"
            [ ! -f "$name.sh" ] || . "./$name.sh"
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void createRepository() throws IOException {
        for (String script : List.of(".ci/run", "src/test/tools/common.sh", "src/test/tools/reports.sh")) {
            write(script, Files.readString(Path.of(script)));
        }
        write("src/test/groups", GROUPS);
        write("bin/check", CHECK);
        write("bin/date", "#!/bin/sh\ncat '%s'\n".formatted(home.resolve("clock")));
        write(".gitignore", "ran\nclock\ntarget\n");
        shell("git init -q", 0).ok();
        commit("src/One.java");
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void commit(String name) throws IOException {
        write(name, "new");
        shell("git add -A && git -c user.name=test -c user.email=test@localhost commit -qm change", 0)
                .ok();
    }

    private Shell.Result shell(String command, int slowness) {
        return Shell.run(
                Duration.ofMinutes(1),
                Map.of(
                        "PATH",
                        home.resolve("bin") + ":" + System.getenv("PATH"),
                        "GIT_CONFIG_GLOBAL",
                        "/dev/null",
                        "SLOWNESS",
                        Integer.toString(slowness)),
                List.of("env", "-C", home.toString(), "sh", "-c", command));
    }

    private Shell.Result run(int slowness) {
        return shell("rm -f ran; echo 0 >clock; .ci/run 2>&1", slowness);
    }

    private List<String> ran() throws IOException {
        return Files.readAllLines(home.resolve("ran"));
    }

    @Test
    void groupsFillTheHour() throws IOException {
        assertThat(run(1).ok()).contains("in 59 minutes").endsWith("\n12 passed, 0 failed, 0 skipped");

        assertThat(ran()).containsExactly("check", "b", "c", "d", "e", "f");
    }

    @Test
    void aSlowMachineRunsFewerGroups() throws IOException {
        assertThat(run(2).ok()).contains("left for other commits: c d e a");

        assertThat(ran()).containsExactly("check", "b", "f");
    }

    @Test
    void aVerySlowMachineStillRunsALongGroup() throws IOException {
        run(3).ok();

        assertThat(ran()).containsExactly("check", "b");
    }

    @Test
    void aRunWithoutAGroupFails() {
        Shell.Result result = run(8);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.stdout()).contains("no group ran: bin/check took 80 minutes");
    }

    @Test
    void onlyACommitBeyondTheManualMovesTheRotation() throws IOException {
        commit("docs/operations/new.md");
        commit("README.md");
        run(3).ok();
        assertThat(ran()).containsExactly("check", "b");

        commit("src/Two.java");
        run(3).ok();
        assertThat(ran()).containsExactly("check", "c");
    }

    @Test
    void aFailureEndsTheRunWithItsCauseAndTheMembersLogs() throws IOException {
        write("b.sh", """
                echo '<testsuite tests="2" failures="1">' >"$report/TEST-One.xml"
                echo 'the last words of m1' >"$report/One.members"
                {
                  printf 'One.works -- Time elapsed: 1 s <<< FAILURE!\\njava.lang.AssertionError: the cause\\n'
                  printf '\\tat org.junit.Frame.of(Frame.java:%d)\\n' {1..100}
                  printf '\\tat dev.akkad.One.works(One.java:7)\\n'
                } >"$report/One.txt"
                exit 1
                """);

        Shell.Result result = run(1);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(ran()).containsExactly("check", "b");
        assertThat(result.stdout().strip()).endsWith("""
                the last words of m1

                One.works -- Time elapsed: 1 s <<< FAILURE!
                java.lang.AssertionError: the cause
                \tat dev.akkad.One.works(One.java:7)

                3 passed, 1 failed, 0 skipped""");
    }

    /** The deadline is one real second away when the group starts. */
    @Test
    void aGroupThatHangsIsEndedAndNamed() throws IOException {
        write("src/test/groups", "check check 4799 - slow\na faults 1 - hangs\n");
        write("a.sh", "tail -f /dev/null");

        Shell.Result result = run(1);

        assertThat(result.exit()).isNotZero();
        assertThat(result.stdout()).contains("a was ended 80 minutes into this run");
    }
}
