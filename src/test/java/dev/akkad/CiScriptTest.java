package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/run} in a repository of its own, where {@code bin/check} only moves a clock and writes a report. */
@Group.Units
final class CiScriptTest {
    private static final String GROUPS = """
            # name tier time forks subject
            check check 100 2 the default tier
            a faults 120 2 one
              guards: raft
            b faults 120 2 two
            c faults 120 2 three
            d judges 120 2 four
            e judges 120 2 five
              guards: member.watch deploy/helm
            f judges 10 2 a short one
            """;

    /** The default tier takes ten minutes times {@code SLOWNESS}. A group then runs the file of its name, if any. */
    private static final String CHECK = """
            #!/bin/bash
            name=${2:-check} report=target/test-reports/${2:-check}
            echo "$name" >>ran
            seconds=$((6 * SLOWNESS * $(awk -v name="$name" '$1 == name { print $3 }' src/test/groups)))
            echo $(($(<clock) + seconds)) >clock
            mkdir -p "$report"
            echo $seconds >"$report/seconds"
            echo '<testsuite tests="2" failures="0">' >"$report/TEST-One.xml"
            [ ! -f "$name.sh" ] || . "./$name.sh"
            """;

    private ScriptCheckout checkout;

    @BeforeEach
    void createRepository(@TempDir Path directory) throws IOException {
        checkout = ScriptCheckout.with(directory, ".ci/run", "src/test/tools/common.sh", "src/test/tools/reports.sh");
        checkout.write("src/test/groups", GROUPS);
        checkout.write("bin/check", CHECK);
        checkout.write("bin/date", "#!/bin/sh\ncat clock\n");
        checkout.commit("src/test/java/One.java");
    }

    private Shell.Result run(int slowness) {
        return checkout.run("echo 0 >clock; SLOWNESS=" + slowness + " .ci/run");
    }

    @Test
    @Tier.Check
    void groupsFillTheHour() throws IOException {
        assertThat(run(1).ok()).contains("in 59 minutes").endsWith("\n12 passed, 0 failed, 0 skipped");

        assertThat(checkout.ran()).containsExactly("check", "b", "c", "d", "e", "f");
    }

    @Test
    void aSlowMachineRunsFewerGroups() throws IOException {
        assertThat(run(2).ok()).contains("not run, for lack of time: c d e a");

        assertThat(checkout.ran()).containsExactly("check", "b", "f");
    }

    @Test
    void aVerySlowMachineStillRunsALongGroup() throws IOException {
        run(3).ok();

        assertThat(checkout.ran()).containsExactly("check", "b");
    }

    @Test
    void groupsThatDoNotFitAreNamedAndFailNothing() throws IOException {
        assertThat(run(7).ok()).contains("not run, for lack of time: b c d e f a");
        assertThat(checkout.ran()).containsExactly("check");
    }

    @Test
    void theGroupsThatGuardRecentChangesComeFirst() throws IOException {
        checkout.commit("src/main/java/dev/akkad/member/watch/Hub.java");
        checkout.commit("src/main/java/dev/akkad/raft/Leader.java");
        run(1).ok();
        assertThat(checkout.ran()).containsExactly("check", "a", "e", "d", "f", "b");

        checkout.write("src/test/java/OneIT.java", "@Group.C\n");
        checkout.commit("deploy/helm/values.yaml");
        run(1).ok();
        assertThat(checkout.ran()).startsWith("check", "e", "c", "a");
    }

    @Test
    void whatTheMachineCannotRunIsNamedAndFailsNothing() throws IOException {
        checkout.write("b.sh", "printf 'OneIT\\tno root\\n' >$report/not-run; exit 3");

        assertThat(run(2).ok()).contains("not run whole", "Not run: no root\n  OneIT");
        assertThat(checkout.ran()).containsExactly("check", "b", "f");
    }

    @Test
    void onlyACommitBeyondTheManualMovesTheRotation() throws IOException {
        checkout.commit("docs/operations/new.md");
        checkout.commit("README.md");
        run(3).ok();
        assertThat(checkout.ran()).containsExactly("check", "b");

        checkout.commit("src/Two.java");
        run(3).ok();
        assertThat(checkout.ran()).containsExactly("check", "c");
    }

    @Test
    void aFailureEndsTheRunWithItsCauseAndTheMembersLogs() throws IOException {
        checkout.write("b.sh", """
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
        assertThat(checkout.ran()).containsExactly("check", "b");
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
        checkout.write("src/test/groups", "check check 100 2 quick\na faults 1 2 hangs\n");
        // The clock jumps once the group has been chosen.
        checkout.write("bin/date", "#!/bin/sh\ncat clock; [ ! -s ran ] || echo 4799 >clock\n");
        checkout.write("a.sh", "tail -f /dev/null");

        Shell.Result result = run(1);

        assertThat(result.exit()).isNotZero();
        assertThat(result.stdout()).contains("a was ended 80 minutes into this run");
    }
}
